package dev.keelson.agent.offline;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestSpec;

/** Names an entry of the saved state. */
record SavedKey(String kind, String namespace, String name) {
  /** A marker entry, present if the agent that wrote the state was itself running without the API. */
  static final SavedKey OFFLINE = new SavedKey("Offline", "", "");

  static SavedKey of(ResourceType type, ObjectKey key) {
    return new SavedKey(type.kind(), key.namespace(), key.name());
  }

  /** Returns the marker entry that says that all objects of this type are saved, even if there are none. */
  static SavedKey listOf(ResourceType type) {
    return new SavedKey("List", "", type.kind());
  }

  /** Tokens have the uid of their pod in place of a namespace. */
  static SavedKey token(TokenRequestSpec spec) {
    return new SavedKey(TokenRequest.TYPE.kind(), spec.boundObjectRef().uid(),
        Sha256.hex(spec.expirationSeconds().orElse(0) + " " + String.join(" ", spec.audiences())));
  }

  /** Returns the key that stands for all tokens of a pod. */
  static SavedKey tokensOf(String podUid) {
    return new SavedKey(TokenRequest.TYPE.kind(), podUid, "");
  }

  boolean hasType(ResourceType type) {
    return kind.equals(type.kind());
  }

  boolean isToken() {
    return kind.equals(TokenRequest.TYPE.kind());
  }

  ObjectKey object() {
    return new ObjectKey(namespace, name);
  }
}
