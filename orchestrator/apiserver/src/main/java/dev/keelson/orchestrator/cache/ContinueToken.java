package dev.keelson.orchestrator.cache;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.codec.error.GoSyntax;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * The token for the next page of a list, in kube-apiserver's format (apiserver's storage/continue.go), so that a client
 * can use it with either server.
 *
 * @param revision the list's revision; {@link #INCONSISTENT} to continue an expired list at the current revision
 * @param key the lowest key of the next page
 */
record ContinueToken(long revision, String key) {
  static final long INCONSISTENT = -1;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String VERSION = "meta.k8s.io/v1";

  /** Returns the token for the page after {@code lastKey}. */
  static ContinueToken afterKey(String lastKey, long revision) {
    return new ContinueToken(revision, lastKey + '\0');
  }

  /** Encodes the token without the request's key prefix, so that it cannot point outside that prefix. */
  String encode(String prefix) {
    var token = JSON.createObjectNode().put("v", VERSION).put("rv", revision)
        .put("start", key.substring(prefix.length()));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(token.toString().getBytes(StandardCharsets.UTF_8));
  }

  static ContinueToken decode(String text, String prefix) {
    JsonNode token = json(text);
    String version = token.path("v").asText("");
    if (!version.equals(VERSION)) {
      throw CacheRefusals.badToken(
          "continue key is not valid: server does not recognize this encoded version \"" + version + "\"");
    }
    long revision = token.path("rv").asLong(0);
    if (revision == 0) {
      throw CacheRefusals.badToken(
          "continue key is not valid: incorrect encoded start resourceVersion (version " + VERSION + ")");
    }
    String start = token.path("start").asText("");
    if (start.isEmpty()) {
      throw CacheRefusals.badToken("continue key is not valid: encoded start key empty (version " + VERSION + ")");
    }
    if (!isCleanPath(start)) {
      throw CacheRefusals.badToken("continue key is not valid: " + start);
    }
    return new ContinueToken(revision, prefix + (start.startsWith("/") ? start.substring(1) : start));
  }

  /** Whether Go's path.Clean would leave the key unchanged. A forged token must not escape the namespace. */
  private static boolean isCleanPath(String start) {
    String relative = start.startsWith("/") ? start.substring(1) : start;
    return Arrays.stream(relative.split("/", -1))
        .noneMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
  }

  private static JsonNode json(String text) {
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException broken) {
      throw CacheRefusals.badToken("continue key is not valid: illegal base64 data at input byte "
          + indexOfInvalid(text));
    }
    try {
      JsonNode token = JSON.readTree(bytes);
      if (token.isObject() || token.isNull()) {
        return token;
      }
      if (!token.isMissingNode()) {
        throw CacheRefusals.badToken("continue key is not valid: json: cannot unmarshal " + goKind(token)
            + " into Go value of type storage.continueToken");
      }
    } catch (JsonProcessingException broken) {
      // Reported below.
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
    throw CacheRefusals.badToken("continue key is not valid: " + GoSyntax.explain(bytes));
  }

  private static String goKind(JsonNode value) {
    return switch (value.getNodeType()) {
      case ARRAY -> "array";
      case BOOLEAN -> "bool";
      case NUMBER -> "number";
      default -> "string";
    };
  }

  private static int indexOfInvalid(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean letter = c < 128 && Character.isLetterOrDigit(c);
      if (!letter && c != '-' && c != '_') {
        return i;
      }
    }
    return text.length();
  }
}
