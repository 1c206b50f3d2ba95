package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.verb.Change;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.KindStrategies;
import dev.keelson.orchestrator.verb.Ownership;
import dev.keelson.orchestrator.verb.UpdateChecks;
import dev.keelson.orchestrator.verb.Write;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the body of a server-side apply to a change. */
public final class ApplyPatches {
  private static final Pattern UNKNOWN = Pattern.compile("unknown field \"(.*)\"");

  private final Codec codec;
  private final KindStrategies kinds;
  private final Ownership ownership;

  public ApplyPatches(Codec codec, KindStrategies kinds, Ownership ownership) {
    this.codec = codec;
    this.kinds = kinds;
    this.ownership = ownership;
  }

  /** Parses the body without adding Go's zero values, because the client must not own fields that it omits. */
  private static ObjectNode asWritten(ApiCall call) {
    if (Codec.parse(call.http().body(), Format.YAML).root() instanceof ObjectNode desired) {
      return desired;
    }
    throw Refusals.badRequest("error decoding YAML: the body is not an object");
  }

  /** Rejects unknown fields regardless of fieldValidation, because they cannot be owned. */
  private static void refuseUndeclared(ServedVersion served, ObjectNode desired, Decoded decoded) {
    var fields = decoded.problems().stream().map(UNKNOWN::matcher).filter(Matcher::matches)
        .map(field -> "." + field.group(1) + ": field not declared in schema").toList();
    if (!fields.isEmpty()) {
      var version = served.resource().version();
      var what = "failed to create typed patch object (%s/%s; %s/%s, Kind=%s): ".formatted(Metadata.namespace(desired),
          Metadata.name(desired), version.group(), version.version(), served.resource().kind());
      throw Refusals.badRequest(what + (fields.size() == 1
          ? fields.getFirst()
          : "errors:\n  " + String.join("\n  ", fields)));
    }
  }

  /** Defers a decoding error, because Kubernetes first reports a missing object, schema violations and conflicts. */
  private Change deferFailure(ApiCall call, ServedVersion served, Write write, Refusal unreadable) {
    if (!call.release().atLeast(Release.V1_33)) {
      throw unreadable;
    }
    return old -> {
      var _ = merged(call, served, write, old, asWritten(call));
      throw unreadable;
    };
  }

  private ObjectNode merged(ApiCall call, ServedVersion served, Write write, Optional<ObjectNode> old,
      ObjectNode desired) {
    var before = old.map(stored -> served.versions().fromStored(stored.deepCopy()));
    return ownership.apply(served.resource(), before, desired, write.manager(), call.query().flag("force"));
  }

  public Change of(ApiCall call, ServedVersion served, Write write, FieldValidation validation) {
    var target = BodyReader.target(served.resource());
    Decoded decoded;
    try {
      decoded = codec.decode(call.http().body(), Format.YAML, target);
    } catch (Refusal unreadable) {
      return deferFailure(call, served, write, unreadable);
    }
    var desired = asWritten(call);
    if (!Metadata.of(desired).path("managedFields").isEmpty()) {
      throw Refusals.badRequest("metadata.managedFields must be nil");
    }
    if (!served.resource().isCustom()) {
      refuseUndeclared(served, desired, decoded);
    }
    var repeated = decoded.problems().stream().filter(UNKNOWN.asMatchPredicate().negate()).toList();
    FieldProblems.reportProblems(call, new Decoded(decoded.object(), repeated), validation,
        text -> Refusals.badRequest("error strict decoding YAML: " + text));
    return old -> {
      var object = merged(call, served, write, old, desired.deepCopy());
      if (old.isEmpty()) {
        UpdateChecks.checkCreatable(write, object, call.release());
      }
      WriteRequests.checkNameAndNamespace(call, served, object);
      old.ifPresent(existing -> WriteRequests.checkUid(call, served, desired, existing));
      var stored = served.toWorking(codec.decode(object, target).object());
      kinds.defaultsOfApplied(served.working(), stored);
      return new Desired(stored, true, true, () -> object);
    };
  }
}
