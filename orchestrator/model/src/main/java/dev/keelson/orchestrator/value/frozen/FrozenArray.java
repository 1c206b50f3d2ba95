package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An immutable array whose items are immutable too. */
@SuppressWarnings("unchecked") // ArrayNode narrows the generic result of deepCopy
final class FrozenArray extends ArrayNode {
  private final int hash;

  /** @param hash as {@link List#hashCode} defines it */
  FrozenArray(JsonNode[] items, int hash) {
    super(JsonNodeFactory.instance, List.of(items));
    this.hash = hash;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return !(other instanceof FrozenArray frozen && frozen.hash != hash) && super.equals(other);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
