package dev.keelson.base.worker;

/** Code that a {@link Worker} runs once. The worker reports an exception, and continues. */
@FunctionalInterface
public interface Action {
  void run() throws Exception;
}
