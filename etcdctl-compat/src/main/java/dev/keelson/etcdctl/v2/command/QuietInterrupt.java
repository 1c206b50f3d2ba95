package dev.keelson.etcdctl.v2.command;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.terminal.Terminal;

/** Until it is closed, a shutdown hook makes Ctrl-C exit with code 0. */
final class QuietInterrupt implements AutoCloseable {
  private final Thread end;

  private QuietInterrupt(Terminal terminal) {
    end = Threads.platformFactory("interrupt").newThread(() -> {
      terminal.flush();
      Runtime.getRuntime().halt(ExitCode.SUCCESS);
    });
  }

  static QuietInterrupt during(Terminal terminal) {
    var interrupt = new QuietInterrupt(terminal);
    Runtime.getRuntime().addShutdownHook(interrupt.end);
    return interrupt;
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(end);
    } catch (IllegalStateException alreadyEnding) {
      // Ignored: the hook is already running, and exits the process.
    }
  }
}
