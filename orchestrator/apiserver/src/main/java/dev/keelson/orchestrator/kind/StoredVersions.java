package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Records all versions in which objects of a custom kind may be stored. */
final class StoredVersions {
  private static final String FIELD = "storedVersions";

  private StoredVersions() {}

  static void begin(ObjectNode definition) {
    var status = definition.putObject("status").putNull("conditions");
    status.putObject("acceptedNames").put("plural", "").put("kind", "");
    status.putArray(FIELD);
    go(definition);
  }

  static void go(ObjectNode definition) {
    var stored = definition.withObjectProperty("status").withArrayProperty(FIELD);
    definition.path("spec").path("versions").valueStream().filter(version -> version.path("storage").asBoolean())
        .findFirst().map(version -> version.path("name"))
        .filter(name -> stored.valueStream().noneMatch(name::equals)).ifPresent(stored::add);
  }
}
