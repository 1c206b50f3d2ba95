package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** An immutable object whose values are immutable too. */
@SuppressWarnings("unchecked") // ObjectNode narrows the generic result of deepCopy
final class FrozenObject extends ObjectNode {
  private final int hash;

  /** @param hash as {@link java.util.Map#hashCode} defines it */
  FrozenObject(Members members, int hash) {
    super(JsonNodeFactory.instance, members);
    this.hash = hash;
  }

  Members members() {
    return (Members) _children;
  }

  @Override
  public ObjectNode deepCopy() {
    var members = members();
    var copy = objectNode();
    for (int i = 0; i < members.size(); i++) {
      copy.replace(members.names().get(i), members.value(i).deepCopy());
    }
    return copy;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return !(other instanceof FrozenObject frozen && frozen.hash != hash) && super.equals(other);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
