package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionStatus;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;

/** Records all versions in which objects of a custom kind may be stored. */
final class StoredVersions {
  private StoredVersions() {}

  static void onCreate(CustomResourceDefinition definition) {
    var status = CustomResourceDefinitionStatus.empty();
    status.setNull(CustomResourceDefinitionStatus.CONDITIONS_FIELD);
    status.editAcceptedNames().setPlural("").setKind("");
    addStorageVersion(definition.setStatus(status));
  }

  static void addStorageVersion(CustomResourceDefinition definition) {
    var stored = definition.editStatus().editStoredVersions();
    definition.spec().versions().stream().filter(CustomResourceDefinitionVersion::storage).findFirst()
        .map(CustomResourceDefinitionVersion::name).filter(name -> !stored.contains(name)).ifPresent(stored::add);
  }
}
