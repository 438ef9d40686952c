package org.justonce.it.archive.jobs;

import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Intercepts the scheduler {@code PeriodicWork} and records its jobs, so tests can run them. */
public class JobRecorder {

  static final List<Runnable> JOBS = new CopyOnWriteArrayList<>();

  /** Synchronizes the job, so that a run by a test does not overlap with a scheduled run. */
  @AroundInvoke
  public Object record(InvocationContext call) throws Exception {
    if (!call.getMethod().getName().equals("every")) {
      return call.proceed();
    }
    Object[] parameters = call.getParameters();
    Runnable job = (Runnable) parameters[2];
    Runnable synchronizedJob =
        () -> {
          synchronized (job) {
            job.run();
          }
        };
    JOBS.add(synchronizedJob);
    parameters[2] = synchronizedJob;
    call.setParameters(parameters);
    return call.proceed();
  }
}
