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
 * Additional properties of a custom resource from its definition. Two are only equal if they were read from the
 * definition at the same time.
 */
public final class Custom {
  private final CustomResourceDefinitionVersion version;
  private final PackedJson schema;
  private final CustomResourceConversion conversion;
  private final String listKind;
  private final boolean ending;
  private final Map<String, Resource> versions;

  /** Kinds in use need it for each object. */
  private final Remade<JsonNode> form;

  /**
   * One version of a definition.
   *
   * @param version as in {@code spec.versions}
   * @param conversion between this version and the others
   * @param ending whether the definition is being deleted: then objects can be deleted, but not created
   * @param versions all of the definition by their apiVersion; may be filled later, before the first use
   */
  public Custom(CustomResourceDefinitionVersion version, CustomResourceConversion conversion, String listKind,
      boolean ending, Map<String, Resource> versions) {
    this.version = version.shallowCopy().removeSchema();
    var packed = PackedJson.of(version.schema().openAPIV3Schema().json());
    this.schema = packed;
    this.form = new Remade<>(() -> Descriptions.removed(JSONSchemaProps.of(packed.read())).json());
    this.conversion = conversion;
    this.listKind = listKind;
    this.ending = ending;
    this.versions = versions;
  }

  public boolean isServed() {
    return version.served();
  }

  /** Whether objects are stored in this version. */
  public boolean isStorage() {
    return version.storage();
  }

  public boolean isEnding() {
    return ending;
  }

  /** Any version of the same definition, served or not. */
  public Optional<Resource> version(String apiVersion) {
    return Optional.ofNullable(versions.get(apiVersion));
  }

  /** How objects get from one version to another. */
  public CustomResourceConversion conversion() {
    return conversion;
  }

  /** Whether versions differ in more than their name, so that a server of the definition's author has to be asked. */
  public boolean isConvertedElsewhere() {
    return conversion.strategy().equals("Webhook");
  }

  public String listKind() {
    return listKind;
  }

  /** The structural schema, as objects are held against it: without descriptions. */
  public JSONSchemaProps schema() {
    return JSONSchemaProps.of(form.get());
  }

  /** The structural schema as its author wrote it, for people. */
  public PackedJson published() {
    return schema;
  }

  public List<CustomResourceColumnDefinition> printerColumns() {
    return version.additionalPrinterColumns();
  }

  /** Where the numbers of the scale subresource are; missing without one. */
  public CustomResourceSubresourceScale scale() {
    return version.subresources().scale();
  }

  /** JSON paths of the fields that selectors may name: {@code .spec.color}. */
  public List<String> selectableFields() {
    return version.selectableFields().stream().map(SelectableField::jsonPath).toList();
  }

  /** The warning for a deprecated version. */
  public Optional<String> deprecation() {
    return version.deprecated() ? version.deprecationWarning() : Optional.empty();
  }
}
