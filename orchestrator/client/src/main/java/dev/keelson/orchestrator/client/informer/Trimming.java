package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.RootCertificates;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes the fields that controllers and the scheduler never read. They watch every resource, but most only for owner
 * references. Code that needs more fields must be added here.
 */
final class Trimming implements Consumer<ObjectNode> {
  private static final String CRDS = "customresourcedefinitions.apiextensions.k8s.io";

  /** The ConfigMaps that controllers write. */
  private static final Set<String> FULL_CONFIG_MAPS = Set.of(RootCertificates.NAME, "cluster-info");

  /** The Secrets that controllers write, or read tokens from. */
  private static final Set<String> SECRETS =
      Set.of("kubernetes.io/service-account-token", "bootstrap.kubernetes.io/token");

  /** The metadata that gives an object's identity, owners and deletion state. */
  private static final List<String> IDENTITY = List.of("name", "namespace", "uid", "resourceVersion", "ownerReferences",
      "finalizers", "deletionTimestamp", "deletionGracePeriodSeconds");

  private final ResourceType type;
  private final boolean isCrd;
  private final TextNode apiVersion;
  private final TextNode kind;

  Trimming(ResourceType type) {
    this.type = type;
    this.isCrd = type.toString().equals(CRDS);
    this.apiVersion = TextNode.valueOf(type.apiVersion());
    this.kind = TextNode.valueOf(type.kind());
  }

  @Override
  public void accept(ObjectNode object) {
    if (isCrd) {
      CustomResourceDefinition.of(object).spec().versions().forEach(CustomResourceDefinitionVersion::removeSchema);
    } else if (!isReadInFull(object)) {
      retainIdentity(object);
    }
  }

  /** Whether {@link #accept} would leave the object as it is. */
  boolean keepsWhole(ObjectNode object) {
    return !isCrd && isReadInFull(object);
  }

  private boolean isReadInFull(ObjectNode object) {
    if (type.equals(ResourceTypes.CONFIG_MAPS)) {
      return FULL_CONFIG_MAPS.contains(ConfigMap.of(object).name());
    }
    return type.equals(ResourceTypes.SECRETS)
        ? SECRETS.contains(Secret.of(object).type())
        : ResourceTypes.ALL.contains(type);
  }

  private void retainIdentity(ObjectNode object) {
    object.retain(List.of("metadata"));
    object.set("apiVersion", apiVersion);
    object.set("kind", kind);
    ApiObject.of(object).editMetadata().tree().retain(IDENTITY);
  }
}
