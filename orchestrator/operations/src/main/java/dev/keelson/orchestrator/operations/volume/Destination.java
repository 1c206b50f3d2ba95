package dev.keelson.orchestrator.operations.volume;

import java.util.function.Consumer;

/**
 * Where a restore is to put a claim.
 *
 * @param node empty to choose one
 * @param othersFollow whether the caller goes on to the other claims of its pods, and reports on each
 * @param warn receives the reasons why the claim's pods will not start there
 */
public record Destination(String node, boolean othersFollow, Consumer<String> warn) {}
