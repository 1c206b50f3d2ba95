package dev.keelson.orchestrator.measure;

import dev.keelson.orchestrator.types.stats.v1alpha1.CPUStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.MemoryStats;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;

/** The CPU and memory usage at one moment. */
record Usage(long nanoCores, long bytes) {
  private static final int KIBIBYTE = 1_024;

  static Usage of(CPUStats cpu, MemoryStats memory) {
    return new Usage(cpu.usageNanoCores().orElse(0), memory.workingSetBytes().orElse(0));
  }

  /** Writes the values in metrics-server's units. */
  void write(MapView<Quantity> usage) {
    usage.texts().put("cpu", nanoCores == 0 ? "0" : nanoCores + "n");
    usage.texts().put("memory", bytes / KIBIBYTE + "Ki");
  }
}
