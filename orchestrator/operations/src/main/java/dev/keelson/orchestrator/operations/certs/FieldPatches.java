package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/** Patches annotations or data of an API object. Skips objects that are up to date, deleted or immutable. */
final class FieldPatches {
  private FieldPatches() {}

  static void annotate(ApiClient client, Node node, String key, String value) {
    if (!node.annotation(key).equals(value)) {
      patch(client, Node.TYPE, node, Node.empty().setMetadata(ObjectMeta.empty().setAnnotations(Map.of(key, value))));
    }
  }

  static void put(ApiClient client, ConfigMap map, Map<String, String> data) {
    if (!map.immutable().orElse(false)
        && !data.entrySet().stream().allMatch(entry -> map.data().getOrZero(entry.getKey()).equals(entry.getValue()))) {
      patch(client, ConfigMap.TYPE, map, ConfigMap.empty().setData(data));
    }
  }

  static void put(ApiClient client, Secret secret, String key, String value) {
    var bytes = value.getBytes(StandardCharsets.UTF_8);
    if (!secret.immutable().orElse(false) && !Arrays.equals(secret.data().getOrZero(key), bytes)) {
      patch(client, Secret.TYPE, secret, Secret.empty().setData(Map.of(key, bytes)));
    }
  }

  private static <T extends ApiObject> void patch(ApiClient client, ObjectType<T> type, T object, T patch) {
    try {
      client.patch(type, ObjectKey.of(object), Patch.merge(patch));
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }
}
