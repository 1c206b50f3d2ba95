package dev.keelson.orchestrator.client.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Stores inventories as Secrets in {@code kube-system}. A user who can write those Secrets can already get the token of
 * any controller, and the digests of a manifest with passwords are hidden from those who may only view the cluster.
 *
 * @param category the value of the Secrets' label
 */
public record Inventories(ApiClient client, String category) {
  public static final String NAMESPACE = "kube-system";

  private static final String LABEL = "keelson.dev/inventory";
  /** The key with a line for each object: the owner's note, a space, and the object. */
  private static final String OBJECTS = "objects";

  public Selection selection() {
    return new Selection(NAMESPACE, LABEL + "=" + category, "");
  }

  public List<Inventory> list() {
    return client.list(Secret.TYPE, selection()).stream().map(Inventories::decode).toList();
  }

  public Optional<Inventory> find(String name) {
    return client.find(Secret.TYPE, new ObjectKey(NAMESPACE, name)).map(Inventories::decode);
  }

  public void write(Inventory inventory) {
    var secret = Secret.create();
    secret.editMetadata().setName(inventory.name()).setNamespace(NAMESPACE).editLabels().put(LABEL, category);
    var fields = new HashMap<>(inventory.fields());
    fields.put(OBJECTS, inventory.objects().entrySet().stream()
        .map(entry -> entry.getValue() + " " + entry.getKey().text() + "\n").sorted().collect(joining()));
    fields.forEach((key, value) -> secret.editData().put(key, value.getBytes(UTF_8)));
    client.patch(Secret.TYPE, ObjectKey.of(secret),
        new Patch("application/apply-patch+yaml", secret.json(), "", "fieldManager=keelson-inventory&force=true"));
  }

  public void delete(String name) {
    client.deleteIfExists(Secret.TYPE, new ObjectKey(NAMESPACE, name), Deletion.defaults());
  }

  /** A damaged line is skipped, so its object is not pruned. */
  private static Inventory decode(Secret secret) {
    var fields = new HashMap<String, String>();
    secret.data().forEach((key, value) -> fields.put(key, new String(value, UTF_8)));
    var objects = new HashMap<ObjectId, String>();
    fields.getOrDefault(OBJECTS, "").lines().map(line -> line.split(" ", 2)).filter(parts -> parts.length == 2)
        .forEach(parts -> ObjectId.parse(parts[1]).ifPresent(id -> objects.put(id, parts[0])));
    fields.remove(OBJECTS);
    return new Inventory(secret.name(), objects, fields);
  }
}
