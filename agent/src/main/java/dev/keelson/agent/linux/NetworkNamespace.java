package dev.keelson.agent.linux;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import jnr.ffi.LibraryLoader;

/**
 * A handle to a network namespace. The kernel removes an unnamed one, with its devices, when the handle and its sockets
 * are closed or this process exits. Thread-safe: work inside it runs on a new platform thread.
 */
public final class NetworkNamespace implements AutoCloseable {
  private static final int CLONE_NEWNET = 0x4000_0000;
  private static final String THREAD_NAMESPACE = "/proc/thread-self/ns/net";
  private static final Namespaces NAMESPACES = LibraryLoader.create(Namespaces.class).load("c");

  private final int file;

  private NetworkNamespace(int file) {
    this.file = file;
  }

  /** Functions of the C library. */
  public interface Namespaces {
    int unshare(int flags);

    int setns(int file, int type);
  }

  /** Work in a namespace. It must start neither threads nor programs: threads would stay in the namespace for good. */
  public interface Work<T> {
    T run() throws IOException;
  }

  public static NetworkNamespace create() throws IOException {
    var library = Syscalls.LIBC; // loaded by this thread, because loading may start others
    return onOwnThread(() -> {
      Syscalls.check(NAMESPACES.unshare(CLONE_NEWNET), "create", "a network namespace");
      var path = (THREAD_NAMESPACE + "\0").getBytes(StandardCharsets.US_ASCII);
      return new NetworkNamespace(Syscalls.check(library.open(path, Syscalls.O_CLOEXEC, 0), "open", THREAD_NAMESPACE));
    });
  }

  /** Opens an existing namespace, such as {@code /run/netns/NAME}. */
  public static NetworkNamespace open(Path path) throws IOException {
    return new NetworkNamespace(
        Syscalls.check(Syscalls.LIBC.open(RawPath.of(path).terminated(), Syscalls.O_CLOEXEC, 0), "open", path));
  }

  /** Returns a path by which other programs, such as {@code ip} and {@code nsenter}, can name the namespace. */
  public Path path() {
    return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + file);
  }

  /** Runs the work in this namespace. A socket opened there stays in it, whichever thread uses it later. */
  public <T> T runInside(Work<T> work) throws IOException {
    return onOwnThread(() -> {
      Syscalls.check(NAMESPACES.setns(file, CLONE_NEWNET), "enter", "a network namespace");
      return work.run();
    });
  }

  /** Runs the work on a new platform thread, which is never reused because it stays in the namespace. */
  private static <T> T onOwnThread(Work<T> work) throws IOException {
    var result = new CompletableFuture<T>();
    var thread = Threads.startPlatform("network namespace", () -> {
      try {
        result.complete(work.run());
      } catch (IOException | RuntimeException | Error failed) {
        result.completeExceptionally(failed);
      }
    });
    try {
      // Join the thread, not the future: waking a virtual thread could start a carrier thread in the namespace.
      thread.join();
      return result.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
    }
  }

  @Override
  public void close() {
    int _ = Syscalls.LIBC.close(file);
  }
}
