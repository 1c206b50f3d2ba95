package dev.keelson.orchestrator.scheduler.plugin.resource;

import java.util.List;

/** A resource with its weight in a score. */
public record WeightedResource(String name, int weight) {
  public static final List<WeightedResource> DEFAULTS =
      List.of(new WeightedResource("cpu", 1), new WeightedResource("memory", 1));
}
