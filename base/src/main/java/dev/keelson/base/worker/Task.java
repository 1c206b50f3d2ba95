package dev.keelson.base.worker;

/** The work that a {@link Worker} repeats. After an exception, the worker retries it with backoff. */
@FunctionalInterface
public interface Task {
  Next run() throws Exception;
}
