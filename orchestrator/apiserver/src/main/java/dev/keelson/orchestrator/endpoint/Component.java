package dev.keelson.orchestrator.endpoint;

import java.util.Optional;
import java.util.function.Supplier;

/** A component in {@code kubectl get componentstatuses}; {@code complaint} supplies its current error, if any. */
public record Component(String name, Supplier<Optional<String>> complaint) {}
