package dev.keelson.localcluster.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.keelson.base.UserError;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Replaces this process with another program (execv), which inherits its terminal, its signals and its exit code. */
public final class Exec {
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;

  private Exec() {}

  /** Does not return. The first word is an absolute path. */
  @SuppressWarnings("restricted") // the launcher enables native access
  public static void replaceProcess(List<String> command) {
    var linker = Linker.nativeLinker();
    var execv = linker.downcallHandle(linker.defaultLookup().findOrThrow("execv"),
        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
    // Java's threads block SIGQUIT, and the program would inherit that.
    var sigsetmask = linker.downcallHandle(linker.defaultLookup().findOrThrow("sigsetmask"),
        FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    // It would also inherit the open jars.
    var fcntl = linker.downcallHandle(linker.defaultLookup().findOrThrow("fcntl"),
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT), Linker.Option.firstVariadicArg(2));
    try (var arena = Arena.ofConfined(); var files = Files.list(Path.of("/proc/self/fd"))) {
      for (int file : files.mapToInt(each -> Integer.parseInt(each.getFileName().toString())).toArray()) {
        int _ = (int) fcntl.invokeExact(file, F_SETFD, file > 2 ? FD_CLOEXEC : 0);
      }
      var words = arena.allocate(ADDRESS, command.size() + 1L);
      for (int i = 0; i < command.size(); i++) {
        words.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
      }
      int _ = (int) sigsetmask.invokeExact(0);
      int _ = (int) execv.invokeExact(words.getAtIndex(ADDRESS, 0), words);
    } catch (Throwable unexpected) {
      throw new IllegalStateException("cannot replace this process", unexpected);
    }
    throw new UserError("cannot run " + command.getFirst() + ": check that it exists, and shorten a very long command");
  }
}
