package dev.keelson.acceptance.agents;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;

/**
 * Linux shares the cores equally between sessions (autogroups), and within a session between threads. In Maven's
 * session, one kubectl competes with every thread of the other classes' servers, and takes seconds.
 */
final class CpuShare {
  private CpuShare() {}

  /** Moves this process, and all that it starts later, to a session of its own. Maven still ends it when it ends. */
  @SuppressWarnings("restricted") // Maven enables native access
  static void claim() {
    var linker = Linker.nativeLinker();
    var setsid = linker.downcallHandle(linker.defaultLookup().findOrThrow("setsid"), FunctionDescriptor.of(JAVA_INT));
    try {
      int _ = (int) setsid.invokeExact(); // fails only for the leader of a process group, which is then just slower
    } catch (Throwable unexpected) {
      throw new IllegalStateException("cannot call setsid", unexpected);
    }
  }
}
