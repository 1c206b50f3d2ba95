package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.error.GoType;
import dev.keelson.orchestrator.codec.error.Unreadable;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.FieldError;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes JSON tokens according to the schema, like sigs.k8s.io/json: names must match exactly, unknown ones are
 * recorded and dropped, null counts as absent, and after the first value of a wrong type, which is an error, reading
 * continues. One decoding call uses an instance.
 */
final class TokenReader {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final JsonParser tokens;
  private final Findings findings;
  private final DocumentPath path = new DocumentPath();
  private final ScalarReader scalars;
  private int structItems;

  /** The number of {@link Unions} around the current token. In them, Go drops unknown fields without a warning. */
  private int unions;

  /** What happens to the members of objects that no shape describes. */
  private enum Members {
    /** Go keeps the text of a raw extension, and so does not see repeated keys. */
    RAW,
    CHECKED,
    /** Reported and dropped. */
    UNKNOWN
  }

  TokenReader(JsonParser tokens, Findings findings) {
    this.tokens = tokens;
    this.findings = findings;
    this.scalars = new ScalarReader(tokens, this::mismatch, findings);
  }

  ObjectNode struct(StructShape shape) throws IOException {
    var values = new JsonNode[shape.fields().size()];
    var others = shape.isCustom() ? NODES.objectNode() : null;
    for (var name = tokens.nextFieldName(); name != null; name = tokens.nextFieldName()) {
      tokens.nextToken();
      var position = shape.position(name);
      if (position < 0) {
        undeclaredMember(name, others, shape.isOpen());
        continue;
      }
      path.field(shape, name);
      if (values[position] != null) {
        findings.duplicate(path);
      }
      values[position] = field(shape, position);
      path.leave();
    }
    var object = StructAssembler.of(shape, values);
    return others == null || !shape.isOpen() ? object : object.setAll(others);
  }

  /** @param others null in a Go struct, where unknown members are not even checked for repeated keys */
  private void undeclaredMember(String name, @Nullable ObjectNode others, boolean open) throws IOException {
    if (others == null) {
      unknown(name);
    } else {
      member(others, name, open ? Members.CHECKED : Members.UNKNOWN);
    }
  }

  private JsonNode field(StructShape struct, int position) throws IOException {
    var shape = struct.fields().get(position).shape();
    if (shape instanceof AnyShape && Unions.holdsSchema(struct.goType(position))) {
      unions++;
      var value = union(shape, struct, position);
      unions--;
      return value;
    }
    return value(shape, struct, position, 0);
  }

  private JsonNode union(Shape shape, StructShape struct, int position) throws IOException {
    var token = tokens.currentToken();
    if (token == JsonToken.START_OBJECT) {
      return struct(struct);
    }
    if (Unions.holdsBoolean(struct.goType(position)) && !token.isBoolean() && token != JsonToken.VALUE_NULL) {
      findings.error("boolean or JSON schema expected");
    } else if (token == JsonToken.START_ARRAY) {
      return schemas(struct);
    }
    return value(shape, struct, position, 0);
  }

  private JsonNode schemas(StructShape schema) throws IOException {
    var list = NODES.arrayNode();
    while (tokens.nextToken() != JsonToken.END_ARRAY) {
      switch (tokens.currentToken()) {
        case START_OBJECT -> list.add(struct(schema));
        case VALUE_NULL -> list.addObject();
        default -> mismatch("v1." + schema.type());
      }
    }
    return list;
  }

  private JsonNode schemaOrNames(StructShape schema) throws IOException {
    unions++;
    var value = switch (tokens.currentToken()) {
      case START_OBJECT -> struct(schema);
      case START_ARRAY -> names();
      default -> any(Members.RAW);
    };
    unions--;
    return value;
  }

  private JsonNode names() throws IOException {
    var list = NODES.arrayNode();
    while (tokens.nextToken() != JsonToken.END_ARRAY) {
      switch (tokens.currentToken()) {
        case VALUE_STRING -> list.add(tokens.getText());
        case VALUE_NULL -> list.add("");
        default -> mismatch("string");
      }
    }
    return list;
  }

  private void unknown(String name) throws IOException {
    if (unions == 0) {
      path.key(name);
      findings.unknown(path.unknownFieldPath());
      path.leave();
    }
    tokens.skipChildren();
  }

  /**
   * Reads a value in a field.
   *
   * @param levels how many lists and maps of the field's type it is in
   * @return missing where nothing was set: null, or the wrong type
   */
  private JsonNode value(Shape shape, StructShape struct, int position, int levels) throws IOException {
    var token = tokens.currentToken();
    if (struct.isCustom() && !matchesShape(shape, token)) {
      return any(keepsUnknown(shape) ? Members.CHECKED : Members.UNKNOWN);
    }
    if (token == JsonToken.VALUE_NULL) {
      return MissingNode.getInstance();
    }
    return switch (shape) {
      case ScalarShape scalar -> scalars.read(scalar, new GoType(struct.goType(position), levels));
      case AnyShape _ when Unions.holdsNames(struct.goType(position)) -> schemaOrNames(struct);
      case AnyShape _ -> any(Members.RAW);
      case StructShape inner when token == JsonToken.START_OBJECT -> struct(inner);
      case MapShape map when token == JsonToken.START_OBJECT -> map(map, struct, position, levels);
      case ListShape list when token == JsonToken.START_ARRAY -> list(list, struct, position, levels);
      case StructShape _, MapShape _, ListShape _ -> {
        mismatch(new GoType(struct.goType(position), levels).text());
        yield MissingNode.getInstance();
      }
    };
  }

  /** Whether a value in a custom resource is read by its shape; schema validation checks all others. */
  private static boolean matchesShape(Shape shape, JsonToken token) {
    return switch (shape) {
      case StructShape struct -> !struct.isCustom() || token == JsonToken.START_OBJECT;
      case MapShape _ -> token == JsonToken.START_OBJECT;
      case ListShape _ -> token == JsonToken.START_ARRAY;
      case ScalarShape _, AnyShape _ -> false;
    };
  }

  private static boolean keepsUnknown(Shape shape) {
    return switch (shape) {
      case StructShape struct -> struct.isOpen();
      case MapShape _, ListShape _, ScalarShape _ -> false;
      case AnyShape _ -> true;
    };
  }

  private ObjectNode map(MapShape shape, StructShape struct, int position, int levels) throws IOException {
    var map = NODES.objectNode();
    for (var key = tokens.nextFieldName(); key != null; key = tokens.nextFieldName()) {
      tokens.nextToken();
      path.key(key);
      var value = value(shape.values(), struct, position, levels + 1);
      if (map.replace(key, value.isMissingNode() ? ZeroValues.ofEntry(shape.values()) : value) != null) {
        findings.duplicate(path);
      }
      path.leave();
    }
    return StructAssembler.sorted(map);
  }

  private JsonNode list(ListShape shape, StructShape struct, int position, int levels) throws IOException {
    var list = NODES.arrayNode();
    while (tokens.nextToken() != JsonToken.END_ARRAY) {
      if (shape.items() instanceof StructShape item && !item.isCustom() && ++structItems > Limits.STRUCT_ITEMS_MAX) {
        throw new Unreadable(Limits.TOO_MANY_ITEMS);
      }
      path.item(list.size());
      var value = value(shape.items(), struct, position, levels + 1);
      list.add(value.isMissingNode() ? ZeroValues.of(shape.items()) : value);
      path.leave();
    }
    return list;
  }

  /** Reads any value unchanged. The last of duplicate keys wins. */
  JsonNode any() throws IOException {
    return any(Members.CHECKED);
  }

  private JsonNode any(Members members) throws IOException {
    return switch (tokens.currentToken()) {
      case START_OBJECT -> anyObject(members);
      case START_ARRAY -> anyList(members);
      case VALUE_NULL -> NullNode.instance;
      default -> scalars.any();
    };
  }

  private JsonNode anyObject(Members members) throws IOException {
    var object = NODES.objectNode();
    for (var name = tokens.nextFieldName(); name != null; name = tokens.nextFieldName()) {
      tokens.nextToken();
      member(object, name, members);
    }
    return members == Members.UNKNOWN ? object.removeAll() : object;
  }

  private void member(ObjectNode object, String name, Members members) throws IOException {
    path.key(name);
    if (members == Members.UNKNOWN) {
      findings.unknown(path.text());
    }
    boolean raw = members == Members.RAW;
    if (object.replace(name, any(raw ? Members.RAW : Members.CHECKED)) != null && !raw) {
      findings.duplicate(path);
    }
    path.leave();
  }

  private JsonNode anyList(Members members) throws IOException {
    var list = NODES.arrayNode();
    while (tokens.nextToken() != JsonToken.END_ARRAY) {
      path.item(list.size());
      list.add(any(members));
      path.leave();
    }
    return list;
  }

  /** Reports a type mismatch, and skips the value. */
  private void mismatch(String goType) throws IOException {
    var error = "json: cannot unmarshal %s into Go %s of type %s".formatted(scalars.valueName(goType), describeTarget(),
        goType);
    var embedded = path.embeddedMetadataPath();
    findings.error(embedded.isEmpty() ? error : FieldError.invalid(embedded, error).text());
    tokens.skipChildren();
  }

  private String describeTarget() {
    var field = path.goField();
    return field.isEmpty() ? "value" : "struct field " + field;
  }
}
