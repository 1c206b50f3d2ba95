package dev.keelson.bench.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Saves the records and removes the machines. On a signal, a shutdown hook interrupts the thread that created this
 * object, and waits until that thread has closed it.
 */
final class Teardown implements AutoCloseable {
  private final Machines machines;
  private final Path records;
  private final Path kept;
  private final Consumer<String> progress;
  private final CountDownLatch done = new CountDownLatch(1);

  Teardown(Machines machines, Path records, Path kept, Consumer<String> progress) {
    this.machines = machines;
    this.records = records;
    this.kept = kept;
    this.progress = progress;
    var owner = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try {
        owner.interrupt();
        done.await();
      } catch (InterruptedException _) {
        // Nothing interrupts a shutdown hook.
      }
    }));
  }

  @Override
  public void close() throws IOException {
    try {
      progress.accept("removing the machines");
      try {
        Files.move(records, kept);
      } finally {
        machines.control("down");
      }
    } catch (InterruptedException interrupted) {
      throw new IOException(
          "interrupted; run: %s %s down".formatted(Machines.SCRIPT, machines.directory()), interrupted);
    } finally {
      done.countDown();
    }
  }
}
