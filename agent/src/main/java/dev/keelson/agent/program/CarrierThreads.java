package dev.keelson.agent.program;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Lets the kernel share the processors among virtual threads. Java never preempts one, and by default runs only one for
 * each processor, so a few long computations for pods would stop heartbeats, probes and the watchdog.
 */
final class CarrierThreads {
  /** More than the tasks of a full node's pods. A carrier starts only while all others are busy, and exits if idle. */
  private static final int MAX = 1_024;

  private CarrierThreads() {}

  /** Avoids the system property, with which the scheduler would allocate and scan that many queues even at rest. */
  static void growOnDemand() {
    ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).setParallelism(MAX);
  }
}
