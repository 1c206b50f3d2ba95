package dev.keelson.api.etcd.local;

import java.util.Optional;

/**
 * The result of a compare-and-set.
 *
 * @param done whether the condition held, and so the change was made
 * @param revision the store's revision afterwards, which is the change's revision if it was made
 * @param current the conflicting version; empty if the change was made or the key is absent
 */
public record LocalSwap(boolean done, long revision, Optional<LocalRow> current) {}
