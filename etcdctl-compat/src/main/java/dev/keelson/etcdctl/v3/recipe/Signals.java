package dev.keelson.etcdctl.v3.recipe;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.terminal.Handover;
import dev.keelson.etcdctl.terminal.Terminal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * Turns SIGINT and SIGTERM into an interrupt of the main thread, from the thread "signals". After {@link #close},
 * signals are ignored, as by etcd's etcdctl, so a lock is held until its command exits.
 */
final class Signals implements AutoCloseable {
  /** The size of {@code struct signalfd_siginfo}. */
  private static final int SIGNAL_BYTES = 128;

  private final Thread command = Thread.currentThread();
  private final @Nullable FileChannel held;
  private boolean closed;

  private Signals(@Nullable FileChannel held) {
    this.held = held;
  }

  /** Includes a signal that arrived while Java was starting, if {@code etcdctl-quick} has blocked it. */
  static Signals interrupt(Terminal terminal) {
    if (Handover.of(terminal.environment()).holdsSignals()) {
      var held = new FileInputStream(FileDescriptor.in).getChannel();
      var signals = new Signals(held);
      Threads.startPlatform("signals", () -> signals.read(held));
      return signals;
    }
    var signals = new Signals(null);
    try {
      Runtime.getRuntime().addShutdownHook(Threads.platformFactory("signals").newThread(signals::delayExit));
    } catch (IllegalStateException exitsAlready) {
      signals.deliver();
    }
    return signals;
  }

  private void read(FileChannel from) {
    try {
      if (from.read(ByteBuffer.allocate(SIGNAL_BYTES)) > 0) {
        deliver();
      }
    } catch (IOException closedByCommand) {
      // Later signals stay blocked.
      return;
    }
  }

  /** Blocks the shutdown hook, so that the main thread can halt the JVM with the command's exit code. */
  private void delayExit() {
    deliver();
    try {
      command.join();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void deliver() {
    if (!closed) {
      command.interrupt();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    var _ = Thread.interrupted();
    try {
      if (held != null) {
        held.close(); // or Java waits 0.3 s at exit for the thread that reads
      }
    } catch (IOException alreadyGone) {
      // The process still exits.
      return;
    }
  }
}
