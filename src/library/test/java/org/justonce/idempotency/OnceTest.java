package org.justonce.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.JsonbException;
import jakarta.persistence.RollbackException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.idempotency.Once.KeyInUseException;
import org.justonce.idempotency.claim.StoredResults;

/** Tests that code runs once per key. Its effect is a row in the table {@code product}. */
@OnEachDatabase
public class OnceTest {

  private static final Duration DAY = Duration.ofDays(1);

  public record Invoice(int number, BigDecimal total, LocalDate due, List<String> lines) {}

  /** JSON-B can write it, but has no constructor to read it with. */
  public static final class Unreadable {
    public final int number;

    Unreadable(int number) {
      this.number = number;
    }
  }

  private final String key = UUID.randomUUID().toString();
  private final AtomicInteger runs = new AtomicInteger();
  @AutoClose private final Rivals threads = new Rivals();
  private TestDatabase database;
  private Transactions transactions;
  private Once once;

  @BeforeEach
  void use(TestDatabase testDatabase) {
    database = testDatabase;
    transactions = new Transactions(database);
    once =
        new Once(
            new StoredResults(
                transactions.entityManager, transactions.registry, Duration.ofMinutes(1)));
  }

  private Invoice bill() {
    int run = runs.incrementAndGet();
    transactions.database.execute("INSERT INTO product (sku) VALUES (?)", key + run);
    return new Invoice(run, new BigDecimal("1.10"), LocalDate.of(2027, 1, 31), List.of("größe\0"));
  }

  private long effects() {
    return database.number("SELECT COUNT(*) FROM product WHERE sku LIKE '" + key + "%'");
  }

  private Invoice call(String scope, Supplier<Invoice> effect) {
    return transactions.commit(() -> once.call(scope, key, DAY, Invoice.class, effect::get));
  }

  @Test
  void aDuplicateGetsTheFirstResultAndDoesNotRun() {
    Invoice first = call("fees", this::bill);

    assertThat(first.total()).isEqualTo("1.10");
    assertThat(first.lines()).containsExactly("größe\0");
    assertThat(call("fees", this::bill)).isEqualTo(first);
    assertThat(effects()).isOne();
    assertThat(call("s".repeat(59), this::bill).number()).as("in another scope").isEqualTo(2);
  }

  @Test
  void concurrentCallsAllGetTheResultOfTheOneThatRan() {
    assertThat(threads.race(6, () -> call("fees", this::bill).number())).containsOnly(1);
    assertThat(runs).hasValue(1);
  }

  @Test
  void anOpenTransactionThatHasGotAStoredResultHoldsUpNoOther() {
    Invoice first = call("fees", this::bill);

    Invoice beside =
        transactions.commit(
            () -> {
              once.call("fees", key, DAY, Invoice.class, this::bill);
              return Rivals.result(threads.start(() -> call("fees", this::bill)));
            });

    assertThat(beside).isEqualTo(first);
  }

  @Test
  void aCallThatFindsItsKeyStillInUseDoesNotRun() {
    assertThatThrownBy(
            () -> call("fees", () -> once.call("fees", key, DAY, Invoice.class, this::bill)))
        .isInstanceOf(KeyInUseException.class);
    assertThat(runs).hasValue(0);
  }

  @Test
  void aResultOfNullIsStoredAndAnActionSaysWhetherItRan() {
    Supplier<Boolean> run = () -> once.run("fees", key, DAY, () -> assertThat(bill()).isNotNull());

    assertThat(transactions.commit(run)).isTrue();
    assertThat(transactions.commit(run)).isFalse();
    assertThat(call("fees", this::bill)).isNull();
    assertThat(effects()).isOne();
  }

  @Test
  void aCheckedExceptionReachesTheCallerAndRollsBack() {
    Supplier<Boolean> failing =
        () -> {
          try {
            return once.run(
                "fees",
                key,
                DAY,
                () -> {
                  throw new IOException("no paper for " + bill().number());
                });
          } catch (IOException e) {
            assertThat(transactions.registry.getRollbackOnly()).isTrue();
            throw new UncheckedIOException(e);
          }
        };

    assertThatThrownBy(() -> transactions.commit(failing)).hasRootCauseMessage("no paper for 1");
    assertThat(call("fees", this::bill).number()).isEqualTo(2);
  }

  @Test
  void anEffectThatHasDoomedItsTransactionReturnsNoResult() {
    Supplier<Invoice> doomed =
        () -> {
          transactions.registry.setRollbackOnly();
          return bill();
        };
    assertThatThrownBy(() -> call("fees", doomed)).isInstanceOf(RollbackException.class);
  }

  @Test
  void anEffectWhoseClaimIsGoneReturnsNoResult() {
    Supplier<Invoice> afterALostClaim =
        () -> {
          transactions.database.execute(
              "DELETE FROM idempotency_record WHERE idempotency_key = ?", key);
          return bill();
        };
    assertThatThrownBy(() -> call("fees", afterALostClaim)).isInstanceOf(RollbackException.class);
  }

  @Test
  void aResultThatCannotBeReadBackDoomsTheTransaction() {
    boolean isDoomed =
        transactions.commit(
            () -> {
              assertThatThrownBy(
                      () -> once.call("fees", key, DAY, Unreadable.class, () -> new Unreadable(1)))
                  .isInstanceOf(JsonbException.class);
              return transactions.registry.getRollbackOnly();
            });
    assertThat(isDoomed).isTrue();
  }

  @Test
  void theEffectRunsAgainAfterTheRetention() {
    call("fees", this::bill);
    String whereKey = " WHERE idempotency_key = '" + key + "'";
    assertThat(
            database.number(
                "SELECT COUNT(*) FROM idempotency_record%s AND expires_at BETWEEN %s AND %s"
                    .formatted(whereKey, inHours(23), inHours(25))))
        .isOne();

    database.execute("UPDATE idempotency_record SET expires_at = '2000-01-01 00:00:00'" + whereKey);

    assertThat(call("fees", this::bill).number()).isEqualTo(2);
  }

  private String inHours(int hours) {
    return transactions.commit(() -> transactions.database.nowPlus(Duration.ofHours(hours)));
  }

  @Test
  void theResponseOfAnHttpRequestIsNeverTakenForAResult() {
    call("fees", this::bill);
    database.execute(
        "UPDATE idempotency_record SET fingerprint = 'v1:0' WHERE idempotency_key = '" + key + "'");

    assertThatIllegalStateException().isThrownBy(() -> call("fees", this::bill));
  }

  @Test
  void argumentsThatTheTableCannotKeepApartAreRejected() {
    for (String wrong : List.of("", "a ", "a\0", "a\ud83d", "k".repeat(256))) {
      assertThatIllegalArgumentException().isThrownBy(() -> once.run("fees", wrong, DAY, () -> {}));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> call("s".repeat(60), this::bill));
    for (Duration wrong : List.of(Duration.ofMillis(999), Duration.ofDays(3651))) {
      assertThatIllegalArgumentException().isThrownBy(() -> once.run("fees", key, wrong, () -> {}));
    }
  }
}
