package dev.keelson.orchestrator.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the resources of kinds through discovery. It reads only the groups that it is asked about, and each only once,
 * so a new CRD needs a new instance. A result is empty if the kind is not served. Only the thread that applies a
 * manifest uses an instance.
 */
public final class ServedKinds {
  private final ApiClient client;
  private final Map<String, JsonNode> documents = new HashMap<>();

  public ServedKinds(ApiClient client) {
    this.client = client;
  }

  /** Locates an object of a manifest. The namespace defaults to {@code default}. */
  public Optional<Location> locate(JsonNode object) {
    return locate(ApiObject.of(object).apiVersion(), ObjectId.of(object));
  }

  /** Locates an object in the first version that serves its kind. */
  public Optional<Location> locate(ObjectId id) {
    return id.group().isEmpty() ? locate("v1", id) : APIGroup.of(read("/apis/" + id.group())).versions().stream()
        .flatMap(version -> locate(version.groupVersion(), id).stream()).findFirst();
  }

  public Optional<Location> locate(String apiVersion, ObjectId id) {
    int slash = apiVersion.indexOf('/');
    for (var resource : APIResourceList.of(read((slash < 0 ? "/api/" : "/apis/") + apiVersion)).resources()) {
      var plural = resource.name();
      if (resource.kind().equals(id.kind()) && !plural.contains("/")) {
        var type = new ResourceType(
            apiVersion.substring(0, Math.max(slash, 0)), apiVersion.substring(slash + 1), plural, id.kind());
        var namespace = id.namespace().isEmpty() ? "default" : id.namespace();
        return Optional.of(new Location(type,
            new ObjectId(id.group(), id.kind(), resource.namespaced() ? namespace : "", id.name())));
      }
    }
    return Optional.empty();
  }

  private JsonNode read(String path) {
    return documents.computeIfAbsent(path, _ -> {
      try {
        return client.read(path);
      } catch (Refusal refusal) {
        if (refusal.reason() != Reason.NOT_FOUND) {
          throw refusal;
        }
        return MissingNode.getInstance();
      }
    });
  }
}
