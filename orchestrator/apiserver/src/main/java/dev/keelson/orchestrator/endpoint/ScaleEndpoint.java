package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.apply.ManagedFields;
import dev.keelson.orchestrator.apply.ScaleManagers;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.custom.ScalePaths;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.PatchType;
import dev.keelson.orchestrator.endpoint.write.Patches;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.request.ResponseFormat.Form;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.subresource.Scaling;
import dev.keelson.orchestrator.table.CoreColumns;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.verb.Change;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.UpdateChecks;
import dev.keelson.orchestrator.verb.Upsert;
import dev.keelson.orchestrator.verb.WriteOptions;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Handles the subresource scale: GET, PUT and PATCH of a Scale, which is a view of the object. */
final class ScaleEndpoint {
  /** Stands for the replicas of a custom resource that has none, so that a patch cannot set them to 0 by omission. */
  private static final int UNSET = Integer.MIN_VALUE;

  private final BodyReader bodies;
  private final Codec codec;
  private final Target target;
  private final Update update;
  private final SubresourceAdmission admission;
  private final InstantSource clock;

  /** @param update skips admission, which has already checked the scale */
  ScaleEndpoint(Codec codec, StructShape shape, Update update, SubresourceAdmission admission, InstantSource clock) {
    this.bodies = new BodyReader(codec);
    this.codec = codec;
    this.target = new Target("autoscaling/v1", "Scale", shape);
    this.update = update;
    this.admission = admission;
    this.clock = clock;
  }

  void get(ApiCall call, ServedVersion served) {
    var object = served.find(call.target().namespace(), call.target().name());
    missingReplicas(served, object).ifPresent(path -> {
      throw Refusals.internal("the spec replicas field " + GoQuote.quote(path) + " does not exist");
    });
    var scale = scaleOf(served, object);
    var format = ResponseFormat.ofBuiltIn(call.http()).withTableOptions(call.query());
    call.reply(200, format.form() == Form.TABLE
        ? CoreColumns.SCALE.table(Scale.of(scale).metadata().json(), List.of(scale), format.include(), clock.instant())
        : scale);
  }

  void put(ApiCall call, ServedVersion served) {
    var options = WriteRequests.options(call, "UpdateOptions");
    var scale = bodies.read(call, target, options.validation());
    WriteRequests.checkNameAndNamespace(call, served, scale);
    change(call, served, options, false, old -> trackManagers(call, options, old, scale.deepCopy()));
  }

  void patch(ApiCall call, ServedVersion served) {
    var options = WriteRequests.options(call, "PatchOptions");
    PatchEndpoint.checkType(call, served);
    if (call.contentType().equals(PatchEndpoint.APPLY)) {
      apply(call, served, options);
      return;
    }
    var type = PatchType.of(call.contentType()).orElseThrow();
    var document = Codec.parse(call.http().body(), Format.JSON).root();
    change(call, served, options, true, old -> {
      var patched = type.apply(old.deepCopy(), document, target.shape());
      return trackManagers(call, options, old, Patches.decoded(codec, patched, target).object());
    });
  }

  private void apply(ApiCall call, ServedVersion served, WriteOptions options) {
    PatchEndpoint.check(call, true);
    if (!(Codec.parse(call.http().body(), Format.YAML).root() instanceof ObjectNode desired)) {
      throw Refusals.badRequest("error decoding YAML: the body is not an object");
    }
    change(call, served, options, true, old -> {
      var merged = new ManagedFields(clock, call.release()).apply(Optional.of(old), desired, target.shape(),
          ScaleManagers.writer(options.manager()), call.query().flag("force"));
      return codec.decode(merged, target).object();
    });
  }

  private ObjectNode trackManagers(ApiCall call, WriteOptions options, ObjectNode old, ObjectNode scale) {
    new ManagedFields(clock, call.release())
        .update(Optional.of(old), scale, target.shape(), ScaleManagers.writer(options.manager()));
    return scale;
  }

  /** @param scaling computes the new scale from the old one; both have their field managers */
  private void change(
      ApiCall call, ServedVersion served, WriteOptions options, boolean patched, UnaryOperator<ObjectNode> scaling) {
    var write = WriteRequests.write(call, served, options);
    var managers = new ScaleManagers(write.manager().apiVersion(),
        paths(served).map(ScalePaths::replicasSteps).orElseGet(() -> List.of("spec", "replicas")));
    Change change = stored -> {
      var object = stored.orElseThrow().deepCopy();
      var before = scaleOf(served, object);
      var missing = missingReplicas(served, object);
      missing.ifPresent(_ -> Scale.of(before).editSpec().setReplicas(UNSET));
      managers.toScale(object, before);
      var scale = scaling.apply(before);
      if (missing.isPresent() && Scale.of(scale).spec().replicas() == UNSET) {
        throw Refusals.badRequest("the spec replicas field " + GoQuote.quote(missing.get()) + " cannot be empty");
      }
      if (!patched) {
        UpdateChecks.checkUid(write, scale, object);
      }
      managers.toObject(scale, object);
      Scale.of(scale).editMetadata().removeManagedFields();
      WriteRequests.checkNameAndNamespace(call, served, scale);
      Scaling.check(Scale.of(scale), served.resource().namespaced(), call.release());
      if (patched) {
        checkUid(served, scale, object);
      }
      admission.update(call, served, scale, scaleOf(served, object), options);
      return new Desired(applyScale(served, ApiObject.of(object), Scale.of(scale)), true);
    };
    call.reply(200, scaleOf(served, update.update(write, served.objects(), change, Upsert.NEVER).object()));
  }

  /** Checks the UID of a patched Scale. A PUT uses the check of ordinary updates, which has another message. */
  private static void checkUid(ServedVersion served, ObjectNode scale, ObjectNode object) {
    var uid = Metadata.uid(scale);
    if (!uid.isEmpty() && !uid.equals(Metadata.uid(object))) {
      throw Refusals.conflict(served.resource().group(), served.resource().plural() + "/scale", Metadata.name(object),
          "Precondition failed: UID in precondition: " + uid + ", UID in object meta: " + Metadata.uid(object));
    }
  }

  private static ObjectNode scaleOf(ServedVersion served, ObjectNode object) {
    var view = ApiObject.of(object);
    return paths(served)
        .map(paths -> Scaling.of(view, paths.desired(object), paths.current(object), paths.selector(object)))
        .orElseGet(() -> Scaling.of(view)).tree();
  }

  private static ObjectNode applyScale(ServedVersion served, ApiObject object, Scale scale) {
    return paths(served).map(paths -> Scaling.applyScale(object, scale, paths::scale))
        .orElseGet(() -> Scaling.applyScale(object, scale)).tree();
  }

  /** Returns the path of the replicas, if a custom resource has no value there. */
  private static Optional<String> missingReplicas(ServedVersion served, ObjectNode object) {
    return paths(served).filter(paths -> !paths.hasDesired(object)).map(ScalePaths::desiredPath);
  }

  private static Optional<ScalePaths> paths(ServedVersion served) {
    return served.working().custom().map(custom -> new ScalePaths(custom.scale()));
  }
}
