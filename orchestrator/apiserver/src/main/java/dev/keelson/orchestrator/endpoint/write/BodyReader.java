package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;

/** Decodes the object in a request's body according to its Content-Type. */
public interface BodyReader {
  /**
   * Decodes the body as an object of the target's kind.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 400 or 415, worded as in Kubernetes
   */
  ObjectNode read(ApiCall call, Target target, FieldValidation validation);

  /** Parses a body that {@link #read} has accepted, without its schema. Returns a missing node for protobuf. */
  JsonNode undecoded(ApiCall call, Target target);

  static Target target(Resource resource) {
    return new Target(resource.version().toString(), resource.kind(), resource.shape());
  }
}
