package org.justonce.node.transfer;

import jakarta.servlet.ServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * The time that one request spends waiting for its caller, to receive the body or to send the
 * response. The request's thread makes each call that may block through this class, and {@link
 * SlowCallers} ends such a call from its own thread.
 *
 * <p>A transfer has a credit of time, at first the timeout. Waiting uses it up, and every 500 bytes
 * earn a second back, up to the timeout. A transfer without credit is overdue, and is the first to
 * give way when slots are scarce. Otherwise it may take as long as it needs, unless it stalls for
 * the whole timeout.
 */
public final class Transfer {

  static final String ATTRIBUTE = Transfer.class.getName();

  private static final long NANOS_PER_BYTE = Duration.ofSeconds(1).toNanos() / 500;
  private static final long BYTES_PER_PLACE = 1 << 20;

  /** What the request waits for. */
  enum Direction {
    RECEIVE,
    SEND
  }

  /** The caller's side of a request. */
  interface Connection {

    String address();

    /** Makes the blocked call fail. It is called from another thread, and must not block. */
    void interrupt(Direction direction) throws IOException;
  }

  /** A call that reads or writes, and returns the number of bytes that it has moved. */
  interface BlockingCall {
    long run() throws IOException;
  }

  /**
   * The state of a transfer that is waiting.
   *
   * @param places how many slow callers it counts as: one for each MiB of the response that it
   *     holds in memory
   * @param waitedNanos the sum of all its waits
   * @param remainingNanos the time until its deadline; negative once it is overdue
   * @param isStalled whether it has made no progress for the whole timeout
   */
  record Wait(
      Transfer transfer,
      String tenant,
      String address,
      int places,
      long waitedNanos,
      long remainingNanos,
      boolean isStalled) {}

  private final SlowCallers slowCallers;
  private final Connection connection;

  /** Empty for an anonymous caller. */
  private String tenant = "";

  private String address;
  private Runnable slowAction = () -> {};

  /** Null while the request is not waiting. */
  private Direction waitingFor;

  private long waitStartNanos;
  private long lastProgressNanos;
  private long expectedBytes;
  private long waitedNanos;
  private long creditNanos;

  /** Null unless the transfer was interrupted in that direction. */
  private Direction interrupted;

  /** Null unless a read has failed. Only the request's thread uses it. */
  private Exception receiveFailure;

  Transfer(SlowCallers slowCallers, Connection connection) {
    this.slowCallers = slowCallers;
    this.connection = connection;
    this.creditNanos = slowCallers.timeoutNanos();
  }

  /** The transfer of a request that has passed {@link TransferFilter}. */
  public static Transfer of(ServletRequest request) {
    return (Transfer) request.getAttribute(ATTRIBUTE);
  }

  /** Says whose share of the slow callers the request takes, once its caller is known. */
  public synchronized void setTenant(String tenant) {
    this.tenant = tenant;
  }

  /**
   * Lets a request give up a permit if its caller turns out to be slow. The action runs on another
   * thread, and possibly more than once.
   */
  public synchronized void whenSlow(Runnable action) {
    slowAction = action;
  }

  /**
   * Reads from the caller.
   *
   * @param expectedBytes how much the call waits for; 0 if it returns whatever has arrived. Any
   *     other call hides the caller's progress, so it never counts as stalled
   * @throws ProblemException 408 {@code request-timeout} if the node has stopped waiting
   */
  long receive(long expectedBytes, BlockingCall read) throws IOException {
    try {
      return await(Direction.RECEIVE, expectedBytes, read);
    } catch (IOException | ProblemException e) {
      receiveFailure = e;
      throw e;
    }
  }

  /**
   * Returns the problem for an exception that stems from a body which came too slowly or broke off.
   * It is empty for any other exception.
   */
  Optional<Problem> problemIfCausedByBody(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause.equals(receiveFailure)) {
        return Optional.of(
            cause instanceof ProblemException timeout
                ? timeout.problem()
                : Problem.of(CommonProblem.UNREADABLE_BODY, "The request body broke off."));
      }
    }
    return Optional.empty();
  }

  /**
   * Writes to the caller.
   *
   * @throws IOException also if the node has stopped waiting
   */
  void send(long bytes, BlockingCall write) throws IOException {
    await(Direction.SEND, bytes, write);
  }

  /** Records that the current write has sent a part of its bytes. */
  synchronized void recordProgress() {
    lastProgressNanos = slowCallers.nanoTime();
  }

  private long await(Direction direction, long bytes, BlockingCall call) throws IOException {
    if (!beginWait(direction, bytes)) {
      // The server may make a call within a call, as when it writes an error page.
      return call.run();
    }
    long movedBytes = 0;
    try {
      movedBytes = call.run();
      return movedBytes;
    } finally {
      endWait(direction, Math.max(0, movedBytes));
    }
  }

  private synchronized boolean beginWait(Direction direction, long bytes) throws IOException {
    if (waitingFor != null) {
      return false;
    }
    requireUninterrupted(direction);
    if (address == null) {
      // Only the request's own thread may ask the server about the request.
      address = connection.address();
    }
    waitingFor = direction;
    expectedBytes = bytes;
    waitStartNanos = slowCallers.nanoTime();
    lastProgressNanos = waitStartNanos;
    slowCallers.add(this);
    return true;
  }

  private synchronized void endWait(Direction direction, long movedBytes) throws IOException {
    long elapsedNanos = slowCallers.nanoTime() - waitStartNanos;
    slowCallers.remove(this);
    waitingFor = null;
    waitedNanos += elapsedNanos;
    creditNanos += movedBytes * NANOS_PER_BYTE - elapsedNanos;
    creditNanos = Math.max(0, Math.min(slowCallers.timeoutNanos(), creditNanos));
    if (interrupted == Direction.RECEIVE && direction == Direction.RECEIVE) {
      // The rejection that follows gets its own time to be sent.
      waitedNanos = 0;
      creditNanos = slowCallers.timeoutNanos();
    }
    requireUninterrupted(direction);
  }

  /** The result of an interrupted read never counts, since it could look like the body's end. */
  private void requireUninterrupted(Direction direction) throws IOException {
    if (interrupted == Direction.SEND) {
      throw new IOException("The caller read the response too slowly");
    }
    if (interrupted == direction) {
      throw new ProblemException(
          CommonProblem.REQUEST_TIMEOUT, "The request body arrived too slowly.");
    }
  }

  /** Empty unless the request is waiting, and has not been interrupted in that wait. */
  synchronized Optional<Wait> currentWait() {
    if (waitingFor == null || waitingFor == interrupted) {
      return Optional.empty();
    }
    long nowNanos = slowCallers.nanoTime();
    long elapsedNanos = nowNanos - waitStartNanos;
    long allowanceNanos = expectedBytes * NANOS_PER_BYTE;
    boolean showsProgress = waitingFor == Direction.SEND || expectedBytes == 0;
    return Optional.of(
        new Wait(
            this,
            tenant,
            address,
            waitingFor == Direction.SEND
                ? (int) (1 + Math.max(0, expectedBytes - 1) / BYTES_PER_PLACE)
                : 1,
            waitedNanos + elapsedNanos,
            creditNanos + allowanceNanos - elapsedNanos,
            showsProgress
                && nowNanos - lastProgressNanos > slowCallers.timeoutNanos() + allowanceNanos));
  }

  synchronized Runnable slowAction() {
    return slowAction;
  }

  /**
   * Ends the current wait, and returns false if there is none. The lock keeps the request from
   * ending meanwhile, so the connection cannot belong to another request yet.
   */
  synchronized boolean interrupt() throws IOException {
    if (waitingFor == null) {
      return false;
    }
    interrupted = waitingFor;
    connection.interrupt(interrupted);
    return true;
  }
}
