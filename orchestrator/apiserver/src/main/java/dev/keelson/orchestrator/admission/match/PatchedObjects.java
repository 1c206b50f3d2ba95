package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Decodes and defaults an object that a webhook or policy has patched, as if a client had sent it. */
public final class PatchedObjects {
  private final Schema schema;
  private final Codec codec;
  private final BiConsumer<Resource, ObjectNode> defaults;

  public PatchedObjects(Schema schema, BiConsumer<Resource, ObjectNode> defaults) {
    this.schema = schema;
    this.codec = new Codec(schema);
    this.defaults = defaults;
  }

  /** Returns the type to decode as, which for a subresource may be a Scale or the like; empty if it is unknown. */
  public Optional<Target> target(Resource resource, ObjectNode object) {
    var apiVersion = ApiObject.of(object).apiVersion();
    var kind = ApiObject.of(object).kind();
    return kind.equals(resource.kind())
        ? Optional.of(new Target(resource.version().toString(), kind, resource.shape()))
        : schema.kind(apiVersion, kind).map(own -> new Target(apiVersion, kind, own.shape()));
  }

  /** Decodes the object, and applies defaults if it has the resource's own kind. */
  public Decoded read(Resource resource, ObjectNode object) {
    var read = target(resource, object).map(target -> codec.decode(object, target))
        .orElseGet(() -> new Decoded(object, List.of()));
    if (ApiObject.of(object).kind().equals(resource.kind())) {
      defaults.accept(resource, read.object());
    }
    return read;
  }
}
