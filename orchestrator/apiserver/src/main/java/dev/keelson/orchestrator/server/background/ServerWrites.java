package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.bootstrap.ClusterObjects;
import dev.keelson.orchestrator.endpoint.EndpointWiring;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.DeleteRequest;
import dev.keelson.orchestrator.verb.Ownership.Owner;
import dev.keelson.orchestrator.verb.Upsert;
import dev.keelson.orchestrator.verb.Write;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes objects for the server itself, with the same steps as for clients. Thread-safe. */
public final class ServerWrites implements ClusterObjects {
  private static final User SELF = new User("system:apiserver", "", List.of("system:masters"), Map.of());
  private static final String MANAGER = "kube-apiserver";

  private final ResourceCatalog catalog;
  private final EndpointWiring pipelines;

  public ServerWrites(ResourceCatalog catalog, EndpointWiring pipelines) {
    this.catalog = catalog;
    this.pipelines = pipelines;
  }

  @Override
  public Optional<ObjectNode> find(String group, String plural, String namespace, String name) {
    return served(group, plural).objects().find(namespace, name);
  }

  @Override
  public boolean create(String group, String plural, ObjectNode object) {
    var served = served(group, plural);
    return succeeds(Reason.ALREADY_EXISTS, () -> pipelines.creation()
        .create(write(served, object), served.objects(), object, false));
  }

  @Override
  public boolean replace(String group, String plural, ObjectNode object) {
    var served = served(group, plural);
    return succeeds(Reason.CONFLICT, () -> pipelines.update().update(write(served, object), served.objects(),
        _ -> new Desired(object, false), served.resource().has(Trait.UPSERT) ? Upsert.ALWAYS : Upsert.NEVER));
  }

  /**
   * Writes a status without admission, which may depend on what is being set up.
   *
   * @return empty if another write came first
   */
  Optional<ObjectNode> replaceStatus(String group, String plural, ObjectNode object, ObjectNode old) {
    var served = served(group, plural);
    var manager = new Owner(MANAGER, served.stored().version().toString(), "status");
    pipelines.ownership().update(served.stored(), Optional.of(old), object, manager);
    return served.objects().replace(object, old);
  }

  /** Deletes the object, unless it is already gone. */
  void delete(ServedVersion served, ObjectNode object) {
    var options = new DeleteRequest(
        false, Optional.empty(), Optional.empty(), Optional.of(Metadata.uid(object)), Optional.empty(),
        object.objectNode());
    succeeds(Reason.NOT_FOUND, () -> {
      var _ = pipelines.deletion().delete(write(served, object), served.objects(), options);
    });
  }

  private static boolean succeeds(Reason tolerated, Runnable write) {
    try {
      write.run();
      return true;
    } catch (Refusal refusal) {
      if (refusal.reason() == tolerated) {
        return false;
      }
      throw refusal;
    }
  }

  private static Write write(ServedVersion served, ObjectNode object) {
    var subject = new Subject(served.stored(), "", Metadata.namespace(object), Metadata.name(object));
    var manager = new Owner(MANAGER, served.stored().version().toString(), "");
    return new Write(subject, SELF, false, JsonNodeFactory.instance.objectNode(), manager, _ -> { });
  }

  private ServedVersion served(String group, String plural) {
    return catalog.stored(group, plural).orElseThrow();
  }
}
