package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.error.Unreadable;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.Trees;

/**
 * Decodes request bodies. The resulting object has the expected kind and apiVersion, and is what Go would write after
 * reading the same body. Otherwise it throws a {@link dev.keelson.orchestrator.status.Refusal}, with the messages of
 * Kubernetes' create and update handlers.
 */
public final class Codec {
  private final KindCheck kindCheck;

  public Codec(Schema schema) {
    this.kindCheck = new KindCheck(schema);
  }

  public Decoded decode(byte[] body, Format format, Target target) {
    var findings = new Findings();
    try {
      var object = switch (format) {
        case JSON -> JsonBodies.object(body, target.shape(), findings);
        case YAML -> yamlObject(body, target.shape(), findings);
        case PROTOBUF -> ProtoBodies.object(body, target.shape());
      };
      return kindCheck.confirm(object, target, findings, body);
    } catch (Unreadable unreadable) {
      throw KindCheck.unrecognized(target, unreadable.text(), body);
    }
  }

  /** Decodes a tree, such as the result of a patch, as if it were a request body. The tree is not modified. */
  public Decoded decode(ObjectNode tree, Target target) {
    var findings = new Findings();
    var nothing = new byte[0];
    try {
      if (Trees.deeperThan(tree, Limits.DEPTH_MAX)) {
        throw new Unreadable("exceeded max depth");
      }
      return kindCheck.confirm(JsonBodies.object(tree, target.shape(), findings), target, findings, nothing);
    } catch (Unreadable unreadable) {
      throw KindCheck.unrecognized(target, unreadable.text(), nothing);
    }
  }

  /** Returns a copy without the members that the shape does not have. */
  public static ObjectNode pruned(ObjectNode object, StructShape shape) {
    return JsonBodies.object(object, shape, new Findings());
  }

  /**
   * Parses a document that has no kind, such as a patch, without a schema.
   *
   * @param format JSON or YAML
   */
  public static Document parse(byte[] body, Format format) {
    return switch (format) {
      case JSON -> JsonBodies.document(body);
      case YAML -> yamlDocument(body);
      case PROTOBUF -> throw new IllegalArgumentException("protobuf cannot be parsed without a kind");
    };
  }

  /** Kubernetes converts YAML to JSON first (sigs.k8s.io/yaml). */
  private static ObjectNode yamlObject(byte[] body, StructShape shape, Findings findings) {
    var document = YamlReader.read(body);
    document.problems().forEach(findings::add);
    return JsonBodies.object(document.root(), shape, findings);
  }

  private static Document yamlDocument(byte[] body) {
    try {
      return YamlReader.read(body);
    } catch (Unreadable unreadable) {
      throw Refusals.badRequest(unreadable.text());
    }
  }
}
