package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.allocate.Allocation;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Ownership.Owner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The pipelines without any plugin, rule or owner, on objects in memory, at a time that stands still. */
final class TestPipelines {
  static final String NOW = "2026-11-21T12:00:00Z";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);

  final MemoryObjects objects = new MemoryObjects();
  private final InstantSource clock = InstantSource.fixed(Instant.parse(NOW));
  private final Admission admission;
  private final Creation creation;
  private final Update update;
  private final Deletion deletion;

  /** With those who change objects on their way. */
  TestPipelines(Mutator... mutators) {
    this.admission = new Admission(List.of(mutators), List.of());
    this.creation = new Creation(
        new NoKinds(), new NoOwners(), admission, new NoClaims(), new SystemFields(clock, new Random(1)));
    this.update = new Update(new NoKinds(), new NoOwners(), admission, new NoClaims(), creation);
    this.deletion = new Deletion(admission, new NoClaims(), clock);
  }

  static Resource resource(String version, String plural) {
    return REGISTRY.find(GroupVersion.of(version), plural).orElseThrow();
  }

  static ObjectNode object(String json) {
    try {
      return (ObjectNode) JSON.readTree(json.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(json, wrong);
    }
  }

  static Write write(Resource resource, String name, String subresource) {
    var user = new User("tester", "", List.of(), Map.of());
    var namespace = resource.namespaced() ? "default" : "";
    return new Write(new Subject(resource, subresource, namespace, name), user, false, JSON.createObjectNode(),
        new Owner("test", resource.version().toString(), subresource), _ -> { });
  }

  ObjectNode create(Resource resource, String json) {
    return creation.create(write(resource, "", ""), objects, object(json), false);
  }

  Update.Outcome update(Write write, String json, boolean upsert) {
    return update.update(write, objects, _ -> new Desired(object(json), false),
        upsert ? Upsert.ALWAYS : Upsert.NEVER);
  }

  /** Creates the object if there is none. */
  Update.Outcome apply(Write write, Change change) {
    return update.update(write, objects, change, Upsert.ALWAYS);
  }

  Update.Outcome change(Write write, Change change) {
    return update.update(write, objects, change, Upsert.NEVER);
  }

  Deletion.Outcome delete(Write write, String options) {
    return deletion.delete(write, objects,
        DeleteRequest.of(Optional.of(object(options)), Queries.NONE, Release.V1_32));
  }

  private static final class NoKinds implements KindStrategies {
    @Override
    public Release release() {
      return Release.V1_32;
    }

    @Override
    public void defaults(Resource resource, ObjectNode object) {}

    @Override
    public void prepareCreate(Resource resource, ObjectNode object, User user) {}

    @Override
    public void prepareUpdate(Resource resource, ObjectNode object, ObjectNode old) {}

    @Override
    public List<FieldError> checkCreate(Resource resource, ObjectNode object) {
      return List.of();
    }

    @Override
    public List<FieldError> checkUpdate(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
      return List.of();
    }
  }

  private static final class NoOwners implements Ownership {
    @Override
    public void update(Resource resource, Optional<ObjectNode> old, ObjectNode object, Owner owner) {}

    @Override
    public ObjectNode apply(
        Resource resource, Optional<ObjectNode> old, ObjectNode desired, Owner owner, boolean force) {
      return desired;
    }
  }

  private static final class NoClaims implements ServiceAllocations, Allocation {
    @Override
    public Allocation create(Resource resource, ObjectNode object, boolean dryRun) {
      return this;
    }

    @Override
    public Allocation update(Resource resource, ObjectNode object, ObjectNode old, boolean dryRun) {
      return this;
    }

    @Override
    public void release(Resource resource, ObjectNode object) {}

    @Override
    public void commit() {}

    @Override
    public void rollBack() {}
  }
}
