package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.custom.ScalePaths;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.CodecBodies;
import dev.keelson.orchestrator.endpoint.write.PatchType;
import dev.keelson.orchestrator.endpoint.write.Patches;
import dev.keelson.orchestrator.endpoint.write.Writer;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.request.Acceptance;
import dev.keelson.orchestrator.request.Acceptance.Form;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.subresource.Scale;
import dev.keelson.orchestrator.table.CoreColumns;
import dev.keelson.orchestrator.table.Tables.Include;
import dev.keelson.orchestrator.verb.Change;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Ownership;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.Upsert;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The subresource scale: GET, PUT and PATCH of a Scale, which is a view of the object. */
final class ScaleEndpoint {
  private final BodyReader bodies;
  private final Codec codec;
  private final Target target;
  private final Update update;
  private final Ownership ownership;
  private final SubresourceAdmission admission;
  private final InstantSource clock;

  /** @param update without admission, which has already checked the scale */
  ScaleEndpoint(
      Codec codec, StructShape shape, Update update, Ownership ownership, SubresourceAdmission admission,
      InstantSource clock) {
    this.bodies = new CodecBodies(codec);
    this.ownership = ownership;
    this.codec = codec;
    this.target = new Target("autoscaling/v1", "Scale", shape);
    this.update = update;
    this.admission = admission;
    this.clock = clock;
  }

  void get(ApiCall call, Served served) {
    var scale = shown(served, served.find(call.target().namespace(), call.target().name()));
    call.reply(200, Acceptance.ofBuiltIn(call.http()).form() == Form.TABLE
        ? CoreColumns.SCALE
            .table(scale.path("metadata"), List.of(scale), Include.METADATA, clock.instant())
        : scale);
  }

  void put(ApiCall call, Served served) {
    var options = Writer.options(call, "UpdateOptions");
    var scale = bodies.read(call, target, options.validation());
    Writer.checkPlace(call, served, scale);
    change(call, served, "UpdateOptions", _ -> scale.deepCopy());
  }

  void patch(ApiCall call, Served served) {
    if (call.contentType().equals(PatchEndpoint.APPLY)) {
      apply(call, served);
      return;
    }
    var type = PatchType.of(call.contentType())
        .orElseThrow(() -> Refusals.unsupportedMediaType(PatchEndpoint.ACCEPTED));
    var document = Codec.parse(call.http().body(), Format.JSON).root();
    change(call, served, "PatchOptions", old -> {
      var patched = type.apply(old, document, target.shape());
      var scale = Patches.decoded(codec, patched, target).object();
      Writer.checkPlace(call, served, scale);
      return scale;
    });
  }

  /** Applies the number of replicas to the object itself, so that it conflicts with other managers of that field. */
  private void apply(ApiCall call, Served served) {
    var options = Writer.options(call, "PatchOptions");
    PatchEndpoint.check(call, true);
    var write = Writer.write(call, served, options);
    var document = Codec.parse(call.http().body(), Format.YAML).root();
    Writer.checkPlace(call, served, codec.decode(call.http().body(), Format.YAML, target).object());
    Change change = old -> {
      var before = shown(served, old.orElseThrow().deepCopy());
      var scale = codec.decode(PatchType.MERGE.apply(before.deepCopy(), document, target.shape()), target).object();
      Writer.checkPlace(call, served, scale);
      admission.update(call, served, scale, before, options);
      if (!document.path("spec").hasNonNull("replicas")) {
        return new Desired(old.get(), true);
      }
      var outline = scale.objectNode()
          .put("apiVersion", write.manager().apiVersion()).put("kind", served.decided().kind());
      outline.putObject("metadata");
      long replicas = scale.path("spec").path("replicas").asLong(0);
      paths(served).ifPresentOrElse(
          paths -> paths.scale(outline, replicas), () -> outline.putObject("spec").put("replicas", replicas));
      var merged = ownership.apply(served.decided(), old, outline, write.manager(), call.query().flag("force"));
      Scale.check(scale, served.resource().namespaced(), call.release());
      var object = applied(served, old.get(), scale);
      Metadata.keep(object, merged, "managedFields");
      return new Desired(object, true);
    };
    call.reply(200, shown(served, update.update(write, served.objects(), change, Upsert.NEVER).object()));
  }

  /** @param scaling what becomes of the scale that is */
  private void change(ApiCall call, Served served, String kind, UnaryOperator<ObjectNode> scaling) {
    var options = Writer.options(call, kind);
    var write = Writer.write(call, served, options);
    Change change = old -> {
      var scale = scaling.apply(shown(served, old.orElseThrow().deepCopy()));
      Scale.check(scale, served.resource().namespaced(), call.release());
      admission.update(call, served, scale, shown(served, old.get().deepCopy()), options);
      return new Desired(applied(served, old.get(), scale), false);
    };
    call.reply(200, shown(served, update.update(write, served.objects(), change, Upsert.NEVER).object()));
  }

  private static ObjectNode shown(Served served, ObjectNode object) {
    return paths(served).map(paths -> Scale.of(paths.view(object), paths.selector(object)))
        .orElseGet(() -> Scale.of(object));
  }

  private static ObjectNode applied(Served served, ObjectNode object, ObjectNode scale) {
    return paths(served).map(paths -> Scale.applied(object, scale, paths::scale))
        .orElseGet(() -> Scale.applied(object, scale));
  }

  private static Optional<ScalePaths> paths(Served served) {
    return served.decided().custom().map(custom -> new ScalePaths(custom.scale()));
  }
}
