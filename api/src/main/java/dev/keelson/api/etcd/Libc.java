package dev.keelson.api.etcd;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Calls functions of the Linux C library that Java does not offer. */
final class Libc {
  private static final int PRIO_PROCESS = 0; // on Linux, it means one thread

  private Libc() {}

  /** Terminates this process with the signal's default action. Returns if the platform does not support it. */
  static void exitWithSignal(int signal) {
    try {
      MethodHandle handling = function("signal",
          FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
      MethodHandle kill = function("kill",
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
      Object _ = handling.invoke(signal, MemorySegment.NULL); // SIG_DFL
      Object _ = kill.invoke((int) ProcessHandle.current().pid(), signal);
    } catch (Throwable unsupported) { // whatever a method handle throws
      return;
    }
  }

  /** Sets a thread's nice value to that of the process plus {@code steps}, if the platform supports it. */
  static void lowerPriority(int thread, int steps) {
    try {
      var ints = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
      int own = (int) function("getpriority", ints).invoke(PRIO_PROCESS, (int) ProcessHandle.current().pid());
      Object _ = function("setpriority", FunctionDescriptor.of(
          ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT))
          .invoke(PRIO_PROCESS, thread, own + steps);
    } catch (Throwable unsupported) { // whatever a method handle throws
      return;
    }
  }

  @SuppressWarnings("restricted") // the launcher allows it
  private static MethodHandle function(String name, FunctionDescriptor descriptor) {
    return Linker.nativeLinker().downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow(name), descriptor);
  }
}
