package dev.keelson.orchestrator.endpoint;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A component that {@code kubectl get componentstatuses} lists.
 *
 * @param complaint supplies its current error; empty while it is healthy
 */
public record Component(String name, Supplier<Optional<String>> complaint) {}
