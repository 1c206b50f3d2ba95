package dev.keelson.orchestrator.volume.data;

import java.util.List;
import java.util.Map;

/**
 * The data that a node holds.
 *
 * @param used the bytes in each volume that is present, or -1 if it is not measured yet
 * @param setAside the paths of data that restores have replaced
 */
public record Inventory(Map<String, Long> used, List<String> setAside) {}
