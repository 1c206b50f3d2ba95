package dev.keelson.orchestrator.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceColumnDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceConversion;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceSubresourceScale;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.types.apiextensions.v1.SelectableField;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The properties that one version of a custom resource takes from its CRD. Equality is identity, so each reading of the
 * CRD gives a different value. Thread-safe.
 */
public final class CrdVersion {
  private final CustomResourceDefinitionVersion version;
  private final PackedJson schema;
  private final CustomResourceConversion conversion;
  private final String listKind;
  private final boolean terminating;
  private final Map<String, Resource> versions;

  /** The parsed schema. It is cached, because every object of a kind in use needs it. */
  private final SoftLazy<JsonNode> parsedSchema;

  /**
   * @param version the entry of {@code spec.versions}
   * @param terminating whether the CRD is being deleted, so that objects can be deleted but not created
   * @param versions all versions of the CRD by apiVersion; may be filled later, before the first use
   */
  public CrdVersion(CustomResourceDefinitionVersion version, CustomResourceConversion conversion, String listKind,
      boolean terminating, Map<String, Resource> versions) {
    this.version = version.shallowCopy().removeSchema();
    var packed = PackedJson.of(version.schema().openAPIV3Schema().json());
    this.schema = packed;
    this.parsedSchema = new SoftLazy<>(() -> Descriptions.strip(JSONSchemaProps.of(packed.read())).json());
    this.conversion = conversion;
    this.listKind = listKind;
    this.terminating = terminating;
    this.versions = versions;
  }

  public boolean isServed() {
    return version.served();
  }

  public boolean isStorage() {
    return version.storage();
  }

  public boolean isTerminating() {
    return terminating;
  }

  /** Looks up another version of the same CRD, served or not. */
  public Optional<Resource> version(String apiVersion) {
    return Optional.ofNullable(versions.get(apiVersion));
  }

  public CustomResourceConversion conversion() {
    return conversion;
  }

  /** Whether a webhook converts objects between versions. */
  public boolean hasConversionWebhook() {
    return conversion.strategy().equals("Webhook");
  }

  public String listKind() {
    return listKind;
  }

  /** Returns the structural schema for validation, without descriptions. */
  public JSONSchemaProps schema() {
    return JSONSchemaProps.of(parsedSchema.get());
  }

  /** Returns the complete schema, for the OpenAPI documents. */
  public PackedJson published() {
    return schema;
  }

  public List<CustomResourceColumnDefinition> printerColumns() {
    return version.additionalPrinterColumns();
  }

  /** Returns the JSON paths of the scale subresource; absent if the version has none. */
  public CustomResourceSubresourceScale scale() {
    return version.subresources().scale();
  }

  /** JSON paths of the fields that selectors may name: {@code .spec.color}. */
  public List<String> selectableFields() {
    return version.selectableFields().stream().map(SelectableField::jsonPath).toList();
  }

  public Optional<String> deprecation() {
    return version.deprecated() ? version.deprecationWarning() : Optional.empty();
  }
}
