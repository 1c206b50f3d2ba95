package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.DeviceSelector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Evaluates device selectors, and caches the most recently used ones with their results. Only the thread that owns the
 * {@link DeviceObjects} uses it.
 */
public final class Selectors {
  private static final int CACHED_MAX = 64;

  /** Compilation is charged, because a pod with more selectors than the cache holds recompiles them for every node. */
  private static final int COMPILATION_COST = 5_000;
  private static final int CHARACTER_COST = 5;

  private final LinkedHashMap<String, Compiled> cache = new LinkedHashMap<>(CACHED_MAX, 1, true);

  /** A selector and its results, which are weakly held and so vanish with their inventory. */
  private record Compiled(DeviceSelector selector, Map<PoolDevice, Boolean> results) {}

  /** Throws a {@link BadExpression} if the selector fails, or exceeds the budget. */
  public boolean matches(String expression, PoolDevice device, Budget budget) {
    var compiled = cache.computeIfAbsent(expression, _ -> {
      budget.spend(COMPILATION_COST + (long) CHARACTER_COST * expression.length());
      return new Compiled(new DeviceSelector(expression), new WeakHashMap<>());
    });
    if (cache.size() > CACHED_MAX) {
      cache.pollFirstEntry();
    }
    return compiled.results().computeIfAbsent(device,
        _ -> compiled.selector().matches(device.id().driver(), device.fields(), budget));
  }
}
