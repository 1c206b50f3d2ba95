package dev.keelson.agent.network.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.object.ObjectKey;
import java.util.UUID;

/** Names chains after their policy, so that people can find them. Long names are hashed to fit 255 characters. */
final class ChainName {
  private static final int POLICY_CHARACTERS_MAX = 120;

  private ChainName() {}

  static String of(Direction direction, ObjectKey policy) {
    var name = policy.name();
    return direction.word() + "/" + policy.namespace() + "/" + (name.length() <= POLICY_CHARACTERS_MAX ? name
        : name.substring(0, POLICY_CHARACTERS_MAX) + "/" + UUID.nameUUIDFromBytes(name.getBytes(UTF_8)));
  }

  /** Returns the name of a pod's chain. Names must not contain colons. */
  static String of(Direction direction, String address) {
    return direction.word() + "-pod/" + address.replace(':', '.');
  }
}
