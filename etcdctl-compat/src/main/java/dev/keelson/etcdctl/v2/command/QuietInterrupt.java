package dev.keelson.etcdctl.v2.command;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.terminal.Terminal;

/** Until it is closed, a shutdown hook makes Ctrl-C exit with code 0. */
final class QuietInterrupt implements AutoCloseable {
  private final Thread hook;

  private QuietInterrupt(Terminal terminal) {
    hook = Threads.platformFactory("interrupt").newThread(() -> {
      terminal.flush();
      Runtime.getRuntime().halt(ExitCode.SUCCESS);
    });
  }

  static QuietInterrupt install(Terminal terminal) {
    var interrupt = new QuietInterrupt(terminal);
    Runtime.getRuntime().addShutdownHook(interrupt.hook);
    return interrupt;
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // Ignored: the hook is already running, and exits the process.
    }
  }
}
