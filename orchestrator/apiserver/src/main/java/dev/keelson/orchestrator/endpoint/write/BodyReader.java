package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.List;

/** Decodes the object in a request's body according to its Content-Type. */
public final class BodyReader {
  private final Codec codec;

  public BodyReader(Codec codec) {
    this.codec = codec;
  }

  public static Target target(Resource resource) {
    return new Target(resource.version().toString(), resource.kind(), resource.shape());
  }

  /**
   * Decodes the body as an object of the target's kind.
   *
   * @throws Refusal 400 or 415, worded as in Kubernetes
   */
  public ObjectNode read(ApiCall call, Target target, FieldValidation validation) {
    var decoded = codec.decode(call.http().body(), format(call, target), target);
    FieldProblems.reportProblems(call, decoded, validation,
        text -> Refusals.badRequest("%s in version \"%s\" cannot be handled as a %s: %s".formatted(
            target.kind(), target.apiVersion().replaceFirst(".*/", ""), target.kind(), text)));
    AuditContext.current().requestObject(decoded.object());
    return decoded.object();
  }

  /** Parses a body that {@link #read} has accepted, without its schema. Returns a missing node for protobuf. */
  public JsonNode undecoded(ApiCall call, Target target) {
    var format = format(call, target);
    try {
      return format == Format.PROTOBUF ? MissingNode.getInstance() : Codec.parse(call.http().body(), format).root();
    } catch (Refusal _) { // caused by a value in an unknown field, which decoding skips
      return MissingNode.getInstance();
    }
  }

  /** A missing Content-Type means JSON. Custom resources have no protobuf. */
  private static Format format(ApiCall call, Target target) {
    var type = call.contentType().isEmpty() ? Format.JSON.mediaType() : call.contentType();
    var formats = target.shape().isCustom() ? List.of(Format.JSON, Format.YAML) : List.of(Format.values());
    return formats.stream().filter(format -> format.mediaType().equals(type)).findFirst()
        .orElseThrow(() -> Refusals.unsupportedMediaType(formats.stream().map(Format::mediaType).toList()));
  }
}
