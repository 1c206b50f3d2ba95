package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import java.util.List;
import java.util.Map;

/** Moves the managers of an object's replicas to its Scale, and back after a write. */
public final class ScaleManagers {
  private static final String SCALE_VERSION = "autoscaling/v1";
  private static final FieldSet IN_SCALE = FieldSet.names("spec", "replicas");

  private final String apiVersion;
  private final FieldSet inObject;

  /** @param path the path of the replicas field in the object */
  public ScaleManagers(String apiVersion, List<String> path) {
    this.apiVersion = apiVersion;
    this.inObject = FieldSet.names(path.toArray(String[]::new));
  }

  public static Writer writer(String name) {
    return new Writer(name, SCALE_VERSION, "scale", FieldSet.EMPTY);
  }

  /** Copies the managers of the object's replicas into the Scale. */
  public void toScale(JsonNode object, ObjectNode scale) {
    var managers = new FieldManagers();
    of(object).claims().forEach((manager, claim) -> {
      if (has(claim, inObject)) {
        managers.put(in(SCALE_VERSION, manager), new ManagerFields(SCALE_VERSION, claim.time(), IN_SCALE));
      }
    });
    Entries.put(scale, managers);
  }

  /**
   * Copies the managers of the Scale's replicas back into the object. As in Kubernetes, a new entry has no time, and an
   * updater that also manages other fields loses the replicas even if they stay the same: in the Scale's version it
   * counts as another manager.
   */
  public void toObject(JsonNode scale, ObjectNode object) {
    var scaleManagers = of(scale);
    var managers = of(object);
    Map.copyOf(managers.claims()).forEach((manager, claim) -> {
      if (scaleManagers.of(manager).isEmpty()) {
        managers.put(manager, claim.with(claim.fields().difference(inObject)));
      }
    });
    scaleManagers.claims().forEach((manager, claim) -> {
      if (has(claim, IN_SCALE)) {
        managers.claims().putIfAbsent(in(apiVersion, manager), new ManagerFields(apiVersion, "", inObject));
      }
    });
    Entries.put(object, managers);
  }

  private static FieldManagers of(JsonNode object) {
    return Entries.decode(Entries.in(object)).orElseGet(FieldManagers::new);
  }

  private static boolean has(ManagerFields claim, FieldSet field) {
    return !claim.fields().intersection(field).isEmpty();
  }

  private static FieldManager in(String version, FieldManager manager) {
    return FieldManager.of(manager.name(), manager.operation(), version, manager.subresource());
  }
}
