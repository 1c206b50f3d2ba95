package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.error.GoSyntax;
import dev.keelson.orchestrator.codec.error.Unreadable;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Decodes objects from JSON. */
final class JsonBodies {
  private static final JsonFactory FACTORY = JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Limits.DEPTH_MAX).build())
      .build();

  private static final String NO_KIND = "couldn't get version/kind; json parse error: ";
  private static final String TYPE_META_STRUCT =
      "struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" }";

  private JsonBodies() {}

  static ObjectNode object(byte[] body, StructShape shape, Findings findings) {
    try (var tokens = FACTORY.createParser(body)) {
      var object = object(tokens, shape, findings);
      if (tokens.nextToken() != null) {
        throw new Unreadable(NO_KIND + GoSyntax.explain(body, Limits.DEPTH_MAX));
      }
      return object;
    } catch (JsonProcessingException | CharConversionException broken) {
      throw new Unreadable(NO_KIND + explain(body, broken));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  static ObjectNode object(JsonNode tree, StructShape shape, Findings findings) {
    try (var tokens = tree.traverse()) {
      return object(tokens, shape, findings);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static ObjectNode object(JsonParser tokens, StructShape shape, Findings findings) throws IOException {
    var token = tokens.nextToken();
    if (token == JsonToken.VALUE_NULL) {
      return StructAssembler.of(shape, new JsonNode[shape.fields().size()]);
    }
    if (token != JsonToken.START_OBJECT) {
      throw new Unreadable(NO_KIND + notAnObject(token));
    }
    return new TokenReader(tokens, findings).struct(shape);
  }

  private static String notAnObject(@Nullable JsonToken token) {
    return switch (token) {
      case null -> "unexpected end of JSON input";
      case START_ARRAY -> "json: cannot unmarshal array into Go value of type " + TYPE_META_STRUCT;
      case VALUE_STRING -> "json: cannot unmarshal string into Go value of type " + TYPE_META_STRUCT;
      case VALUE_TRUE, VALUE_FALSE -> "json: cannot unmarshal bool into Go value of type " + TYPE_META_STRUCT;
      default -> "json: cannot unmarshal number into Go value of type " + TYPE_META_STRUCT;
    };
  }

  static Document document(byte[] body) {
    try (var tokens = FACTORY.createParser(body)) {
      if (tokens.nextToken() == null) {
        throw Refusals.badRequest("unexpected end of JSON input");
      }
      var findings = new Findings();
      var root = new TokenReader(tokens, findings).any();
      if (tokens.nextToken() != null) {
        throw Refusals.badRequest(GoSyntax.explain(body, Limits.DEPTH_MAX));
      }
      return new Document(root, findings.problems());
    } catch (JsonProcessingException | CharConversionException broken) {
      throw Refusals.badRequest(explain(body, broken));
    } catch (Unreadable unreadable) {
      throw Refusals.badRequest(unreadable.text());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Parses JSON that is embedded in another format. */
  static JsonNode any(byte[] text) {
    try (var tokens = FACTORY.createParser(text)) {
      if (tokens.nextToken() == null) {
        throw new Unreadable("unexpected end of JSON input");
      }
      return new TokenReader(tokens, new Findings()).any();
    } catch (JsonProcessingException | CharConversionException broken) {
      throw new Unreadable(explain(text, broken));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static String explain(byte[] text, IOException broken) {
    var limits = FACTORY.streamReadConstraints();
    return broken instanceof StreamConstraintsException
        ? GoSyntax.explain(text, Limits.DEPTH_MAX, "a key has more than %d bytes, or a number more than %d digits"
            .formatted(limits.getMaxNameLength(), limits.getMaxNumberLength()))
        : GoSyntax.explain(text, Limits.DEPTH_MAX);
  }
}
