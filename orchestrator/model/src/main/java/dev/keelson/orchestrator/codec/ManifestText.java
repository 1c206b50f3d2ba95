package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import dev.keelson.orchestrator.codec.error.Unreadable;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the objects of a manifest: YAML documents or JSON objects, and the items of Lists. Errors name the file and the
 * line, and quote no value, because a manifest may contain Secrets.
 */
public final class ManifestText {
  private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Limits.DEPTH_MAX).build())
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build());

  private static final Pattern LINE = Pattern.compile("line (\\d+): ");
  /** Matches the parts of the YAML parser's messages that quote the input. */
  private static final Pattern QUOTATION = Pattern.compile("(?s),? but (found|got).*|\\. \\(Do not use.*"
      + "|(?<=escape character|unexpected character|anchor|handle) .*|(?<=found character) '.*?'(?= that)");
  private static final Pattern API_VERSION = Pattern.compile("([a-z0-9][a-z0-9.-]{0,252}/)?[a-z0-9][a-z0-9-]{0,62}");
  private static final Pattern KIND = Pattern.compile("[A-Za-z][A-Za-z0-9-]{0,62}");
  private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[^/%\\p{Cntrl}]{1,253}");
  private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9-]{0,63}");

  private final TextFile source;
  private final List<ObjectNode> objects = new ArrayList<>();

  private ManifestText(TextFile source) {
    this.source = source;
  }

  /** Returns the objects in the file's order. Each has an apiVersion, a kind and a name. */
  public static List<ObjectNode> objects(TextFile source) throws IOException {
    var manifest = new ManifestText(source);
    if (source.text().stripLeading().matches("(?s)\\{\\s*\".*") && !source.text().contains("\n---")) {
      manifest.readJson();
    } else {
      manifest.readYaml();
    }
    return List.copyOf(manifest.objects);
  }

  private void readJson() throws IOException {
    try (var parser = JSON.createParser(source.text())) {
      while (parser.nextToken() != null) {
        add(parser.currentTokenLocation().getLineNr(), JSON.readTree(parser));
      }
    } catch (JsonProcessingException invalid) {
      // Replace the tabs, which are valid in JSON, so that the error does not report them as the cause.
      throw new TextFile(source.name(), source.text().replace('\t', ' ')).error(
          invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr(),
          "invalid or incomplete JSON, or a repeated key");
    }
  }

  private void readYaml() throws IOException {
    try {
      for (var document : YamlReader.readAll(source.text()).entrySet()) {
        if (!document.getValue().problems().isEmpty()) {
          throw source.error(lineIn(document.getValue().problems().getFirst()),
              "a key is repeated; remove it, or separate the objects with a line \"---\"");
        }
        if (!document.getValue().root().isNull()) {
          add(document.getKey(), document.getValue().root());
        }
      }
    } catch (Unreadable invalid) {
      var cause = LINE.matcher(invalid.text().replaceFirst("^yaml: ", "")).replaceFirst("");
      throw source.error(lineIn(invalid.text()), "invalid YAML: " + QUOTATION.matcher(cause).replaceAll(""));
    }
  }

  private static int lineIn(String message) {
    var line = LINE.matcher(message);
    return line.find() ? Integer.parseInt(line.group(1)) : 0;
  }

  private void add(int line, JsonNode document) throws IOException {
    if (!(document instanceof ObjectNode object)) {
      throw source.error(line, "expected an object with apiVersion, kind and metadata");
    }
    require(line, object.path("apiVersion"), "apiVersion", API_VERSION);
    require(line, object.path("kind"), "kind", KIND);
    var kind = object.path("kind").asText();
    if (kind.endsWith("List") && object.path("items").isArray()) {
      for (var item : object.path("items")) {
        // The API omits both from the items of a list such as ConfigMapList.
        if (item instanceof ObjectNode bare && !bare.has("kind") && !kind.equals("List")) {
          bare.put("kind", kind.replaceFirst("List$", "")).set("apiVersion", object.get("apiVersion"));
        }
        add(line, item);
      }
      return;
    }
    require(line, object.at("/metadata/name"), "metadata.name", NAME);
    if (object.path("metadata").hasNonNull("namespace")) {
      require(line, object.at("/metadata/namespace"), "metadata.namespace", NAMESPACE);
    }
    for (var field : List.of("labels", "annotations")) {
      if (Metadata.of(object).hasNonNull(field) && !Metadata.of(object).path(field).isObject()) {
        throw source.error(line, "metadata." + field + " of the object that starts here is not a map");
      }
    }
    objects.add(object);
  }

  private void require(int line, JsonNode value, String field, Pattern form) throws IOException {
    if (!value.isTextual() || !form.matcher(value.asText()).matches()
        || Typography.problem(value.asText()).isPresent()) {
      throw source.error(line, field + " of the object that starts here is "
          + (value.isMissingNode() || value.isNull() ? "missing" : value.isTextual() ? "invalid" : "not a string"));
    }
  }
}
