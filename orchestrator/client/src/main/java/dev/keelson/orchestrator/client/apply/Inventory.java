package dev.keelson.orchestrator.client.apply;

import java.util.Map;

/**
 * The objects that may have been applied from one manifest. An object is recorded before it is applied, and removed
 * after it is pruned, so that an interruption loses none.
 *
 * @param name the name of its Secret
 * @param objects each with a one-word note from the owner, such as a digest; it may be empty
 * @param fields what else the owner records about the manifest
 */
public record Inventory(String name, Map<ObjectId, String> objects, Map<String, String> fields) {
  public Inventory {
    objects = Map.copyOf(objects);
    fields = Map.copyOf(fields);
  }
}
