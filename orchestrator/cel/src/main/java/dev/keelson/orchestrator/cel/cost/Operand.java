package dev.keelson.orchestrator.cel.cost;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import java.util.Optional;

/**
 * An argument of a function call.
 *
 * @param items the size of each item, if the argument is a list or a map
 * @param literal the value, if the argument is a literal
 */
record Operand(CelType type, Range size, Range items, Optional<CelConstant> literal) {
  boolean hasItems() {
    return !type.parameters().isEmpty();
  }

  boolean hasTexts() {
    var kind = type.parameters().getFirst().kind();
    return kind == CelKind.STRING || kind == CelKind.BYTES;
  }
}
