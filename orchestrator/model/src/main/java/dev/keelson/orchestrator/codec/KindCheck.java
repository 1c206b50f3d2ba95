package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.codec.error.GoText;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;

/** Checks that an object has the expected kind, with Kubernetes' error messages. */
final class KindCheck {
  private static final String META = "meta/v1";

  private final Schema schema;

  KindCheck(Schema schema) {
    this.schema = schema;
  }

  /** Fills in a missing kind or apiVersion, and rejects a wrong one. */
  Decoded confirm(ObjectNode object, Target target, Findings findings, byte[] body) {
    var kind = object.path("kind").asText(target.kind());
    var apiVersion = object.path("apiVersion").asText(target.apiVersion());
    if (apiVersion.indexOf('/') != apiVersion.lastIndexOf('/')) {
      throw unrecognized(target, "unexpected GroupVersion string: " + apiVersion, body);
    }
    // Kubernetes requires the kind of every custom resource, but clients of earlier releases may rely on its default.
    if (target.shape().isCustom() && object.isEmpty()) {
      throw unrecognized(target, "Object 'Kind' is missing", body);
    }
    if (!isExpected(kind, apiVersion, target)) {
      throw target.shape().isCustom() ? wrongCustomKind(object, kind, apiVersion, target)
          : wrongKind(kind, apiVersion, target);
    }
    findings.error().ifPresent(error -> {
      throw unusable(kind, apiVersion, target, error);
    });
    return new Decoded(withTypeMeta(object, kind, apiVersion), findings.problems());
  }

  /** Accepts meta/v1 kinds such as DeleteOptions in any apiVersion, since clients send that of the resource. */
  private static boolean isExpected(String kind, String apiVersion, Target target) {
    var version = apiVersion.equals(target.apiVersion()) || target.shape().groupVersion().equals(META);
    return version && kind.equals(target.kind());
  }

  private Refusal wrongKind(String kind, String apiVersion, Target target) {
    if (schema.kind(apiVersion, kind).isEmpty()) {
      return unusable(kind, apiVersion, target, "no kind %s is registered for version %s in scheme \"%s\"".formatted(
          GoQuote.quote(kind), GoQuote.quote(apiVersion), "k8s.io/kubernetes/pkg/api/legacyscheme/scheme.go:30"));
    }
    if (kind.equals(target.kind()) && group(apiVersion).equals(target.group())) {
      return wrongVersion(apiVersion, target);
    }
    return unusable(kind, apiVersion, target, "converting (%s.%s) to (%s.%s): unknown conversion"
        .formatted(version(apiVersion), kind, goPackage(target), target.kind()));
  }

  /** Kubernetes decodes any kind as a custom resource, and leaves the kind to validation. */
  private static Refusal wrongCustomKind(ObjectNode object, String kind, String apiVersion, Target target) {
    return !apiVersion.equals(target.apiVersion()) ? wrongVersion(apiVersion, target)
        : Refusals.invalid(target.group(), kind, ApiObject.of(object).name(),
            List.of(FieldError.invalid("kind", kind, "must be " + target.kind())));
  }

  private static Refusal wrongVersion(String apiVersion, Target target) {
    return Refusals.badRequest("the API version in the data (%s) does not match the expected API version (%s)"
        .formatted(apiVersion, target.apiVersion()));
  }

  private static ObjectNode withTypeMeta(ObjectNode object, String kind, String apiVersion) {
    if (object.has("kind") && object.has("apiVersion")) {
      return object;
    }
    var named = JsonNodeFactory.instance.objectNode().put("kind", kind).put("apiVersion", apiVersion);
    object.properties().forEach(member -> named.set(member.getKey(), member.getValue()));
    return named;
  }

  /** Returns the error for an invalid object of a recognized kind. */
  private static Refusal unusable(String kind, String apiVersion, Target target, String error) {
    return Refusals.badRequest("%s in version %s cannot be handled as a %s: %s"
        .formatted(kind, GoQuote.quote(version(apiVersion)), target.kind(), error));
  }

  /** Returns the error for a body whose kind cannot be determined. */
  static Refusal unrecognized(Target target, String error, byte[] body) {
    return Refusals.badRequest("the object provided is unrecognized (must be of type %s): %s (%s)"
        .formatted(target.kind(), error, GoText.summary(body)));
  }

  private static String group(String apiVersion) {
    var slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }

  private static String version(String apiVersion) {
    return apiVersion.substring(apiVersion.indexOf('/') + 1);
  }

  /** Returns the name of Go's internal package, such as {@code core} or {@code apps}. */
  private static String goPackage(Target target) {
    var groupVersion = target.shape().groupVersion();
    return groupVersion.substring(0, groupVersion.indexOf('/'));
  }
}
