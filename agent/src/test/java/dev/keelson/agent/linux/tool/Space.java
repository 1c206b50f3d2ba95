package dev.keelson.agent.linux.tool;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A network namespace. A socket belongs to the one in which it was made, whoever uses it then; so servers and clients
 * of a test are objects of this process.
 */
public record Space(String name) {
  private static final int CLONE_NEWNET = 0x4000_0000;
  private static final MethodHandle OPEN = handle("open",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
  private static final MethodHandle SETNS = handle("setns",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
  private static final MethodHandle CLOSE = handle("close",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  // Native calls are what this is for; the build allows them to tests.
  @SuppressWarnings("restricted")
  private static MethodHandle handle(String name, FunctionDescriptor type) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type);
  }

  /** Programs that run here. */
  public Tools tools() {
    return Tools.inNamespace(name);
  }

  /**
   * The same on a machine whose kernel lacks a feature: in the input of each program, every text that matches the
   * pattern is replaced by one that the program refuses.
   */
  public Tools toolsThatRefuse(String pattern) {
    return tools().wrappedBy("sh", "-c", "sed -E \"s/$0/unsupported/\" | \"$@\"", pattern);
  }

  /** The same with one program missing while the file exists. */
  public Tools toolsWithout(String program, Path flag) {
    return tools().wrappedBy("sh", "-c", "if [ -e \"$0\" ] && [ \"$5\" = " + program + " ]; then exit 127; fi; \"$@\"",
        flag.toString());
  }

  /** The same, and appends the name of each program to a file. */
  public Tools toolsLoggingTo(Path log) {
    return tools().wrappedBy("sh", "-c", "echo \"$5\" >>\"$0\"; \"$@\"", log.toString());
  }

  /** The same with the programs of this directory first in the path. */
  public Tools toolsWithPrograms(Path directory) {
    return tools().wrappedBy("env", "PATH=" + directory + ":" + System.getenv("PATH"));
  }

  /** The same with a directory of its own for the sockets of wireguard-go, which are named after the device. */
  public Tools toolsWithOwnWireGuard(Path sockets) {
    return tools().wrappedBy("unshare", "--mount", "sh", "-c",
        "mkdir -p \"$0\" /run/wireguard && mount --bind \"$0\" /run/wireguard && exec \"$@\"", sockets.toString());
  }

  /** What the work returns, done by a thread that stands here and ends afterwards. */
  public <T> T inside(Callable<T> work) throws IOException {
    var result = new CompletableFuture<T>();
    Threads.startPlatform("in " + name, () -> {
      try {
        enter();
        result.complete(work.call());
      } catch (Throwable failed) {
        result.completeExceptionally(failed);
      }
    });
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof IOException broken ? broken : new IOException(failed.getCause());
    }
  }

  private void enter() throws Throwable {
    try (var arena = Arena.ofConfined()) {
      int file = (int) OPEN.invokeExact(arena.allocateFrom("/run/netns/" + name), 0);
      int code = (int) SETNS.invokeExact(file, CLONE_NEWNET);
      if (code != 0) {
        throw new IOException("cannot enter the network namespace " + name);
      }
      int _ = (int) CLOSE.invokeExact(file);
    }
  }
}
