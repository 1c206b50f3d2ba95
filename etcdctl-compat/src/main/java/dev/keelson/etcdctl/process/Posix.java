package dev.keelson.etcdctl.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.keelson.base.Octets;
import dev.keelson.etcdctl.terminal.Failure;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;

/** The C library's calls for child processes, on 64-bit Linux. Strings are converted with {@link Octets}. */
@SuppressWarnings("restricted") // the launcher enables native access
final class Posix {
  private static final int F_OK = 0;
  private static final int X_OK = 1;
  private static final int O_RDONLY = 0;
  private static final int POSIX_SPAWN_SETSIGDEF = 4;
  private static final int POSIX_SPAWN_SETSIGMASK = 8;
  private static final int SIGCHLD = 17;
  private static final int SIG_DFL = 0;
  /** HUP, INT, CONT, TSTP, TTIN and TTOU: if the caller ignores one, so do a Go program and its children. */
  private static final long INHERITED_SIGNALS = 0b11 | (1 << 17) | (0b111 << 19);
  /** More than any of the opaque structures needs. */
  private static final int STRUCTURE_BYTES = 1024;
  private static final int REGISTERS = 6;
  /** One handle for all calls, as linking takes tens of milliseconds. Integers and pointers share registers. */
  private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
      FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  private Posix() {}

  /** Returns the process ID. */
  static int spawn(String file, List<String> argv, List<String> variables, int[] toClose, boolean readsInput)
      throws IOException {
    call("signal", SIGCHLD, SIG_DFL); // if the caller ignores it, the kernel discards exit codes
    try (var arena = Arena.ofConfined()) {
      long actions = structure(arena).address();
      long attributes = structure(arena).address();
      check(call("posix_spawn_file_actions_init", actions));
      check(call("posix_spawnattr_init", attributes));
      try {
        for (int descriptor : toClose) {
          check(call("posix_spawn_file_actions_addclose", actions, descriptor));
        }
        if (!readsInput) {
          check(call("posix_spawn_file_actions_addopen", actions, 0, string(arena, "/dev/null"), O_RDONLY));
        }
        check(call("posix_spawnattr_setsigmask", attributes, signals(arena, 0)));
        check(call("posix_spawnattr_setsigdefault", attributes, signals(arena, ~INHERITED_SIGNALS)));
        check(call("posix_spawnattr_setflags", attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF));
        var pid = arena.allocate(JAVA_INT);
        check(call("posix_spawn", pid.address(), string(arena, file), actions, attributes, strings(arena, argv),
            strings(arena, variables)));
        return pid.get(JAVA_INT, 0);
      } finally {
        call("posix_spawn_file_actions_destroy", actions);
        call("posix_spawnattr_destroy", attributes);
      }
    }
  }

  /** Waits for a child to exit, and returns its status. Java's signal handlers restart the call. */
  static int await(int pid) {
    try (var arena = Arena.ofConfined()) {
      var status = arena.allocate(JAVA_INT);
      if ((int) call("waitpid", pid, status.address()) != pid) {
        throw Failure.error("failed to wait for process " + pid);
      }
      return status.get(JAVA_INT, 0);
    }
  }

  static boolean isExecutableFile(String path) {
    try (var arena = Arena.ofConfined()) {
      boolean isDirectory = (int) call("access", string(arena, path + "/"), F_OK) == 0;
      return !isDirectory && (int) call("access", string(arena, path), X_OK) == 0;
    }
  }

  static String signalName(int number) {
    return goText(call("strsignal", number));
  }

  private static void check(long error) throws IOException {
    if ((int) error != 0) {
      throw new IOException(goText(call("strerror", error)));
    }
  }

  /** Lowercases the first letter of a C library message as Go does, unless it begins with an abbreviation. */
  private static String goText(long address) {
    var text = MemorySegment.ofAddress(address).reinterpret(Integer.MAX_VALUE).getString(0);
    return Character.isLowerCase(text.charAt(1)) ? Character.toLowerCase(text.charAt(0)) + text.substring(1) : text;
  }

  private static MemorySegment structure(Arena arena) {
    return arena.allocate(STRUCTURE_BYTES, ADDRESS.byteAlignment());
  }

  private static long signals(Arena arena, long bits) {
    var set = structure(arena);
    set.set(JAVA_LONG, 0, bits);
    return set.address();
  }

  private static long string(Arena arena, String text) {
    return arena.allocateFrom(JAVA_BYTE, Octets.of(text + '\0')).address();
  }

  private static long strings(Arena arena, List<String> texts) {
    var pointers = texts.stream().mapToLong(text -> string(arena, text)).toArray();
    return arena.allocateFrom(JAVA_LONG, Arrays.copyOf(pointers, pointers.length + 1)).address();
  }

  /** Missing arguments are zero. */
  private static long call(String function, long... arguments) {
    var all = Arrays.copyOf(arguments, REGISTERS);
    try {
      var address = Linker.nativeLinker().defaultLookup().findOrThrow(function);
      return (long) CALL.invokeExact(address, all[0], all[1], all[2], all[3], all[4], all[5]);
    } catch (Throwable unexpected) {
      throw new IllegalStateException("failed to call " + function, unexpected);
    }
  }
}
