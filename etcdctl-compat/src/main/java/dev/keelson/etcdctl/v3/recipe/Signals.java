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

  private final Thread commandThread = Thread.currentThread();
  private final @Nullable FileChannel signalFd;
  private boolean closed;

  private Signals(@Nullable FileChannel signalFd) {
    this.signalFd = signalFd;
  }

  /** Includes a signal that arrived while Java was starting, if {@code etcdctl-quick} has blocked it. */
  static Signals install(Terminal terminal) {
    if (Handover.of(terminal.environment()).holdsSignals()) {
      var signalFd = new FileInputStream(FileDescriptor.in).getChannel();
      var signals = new Signals(signalFd);
      Threads.startPlatform("signals", () -> signals.read(signalFd));
      return signals;
    }
    var signals = new Signals(null);
    try {
      Runtime.getRuntime().addShutdownHook(Threads.platformFactory("signals").newThread(signals::delayExit));
    } catch (IllegalStateException shuttingDown) {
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
      commandThread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void deliver() {
    if (!closed) {
      commandThread.interrupt();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    var _ = Thread.interrupted();
    try {
      if (signalFd != null) {
        signalFd.close(); // or Java waits 0.3 s at exit for the thread that reads
      }
    } catch (IOException alreadyClosed) {
      // The process still exits.
      return;
    }
  }
}
