package dev.keelson.orchestrator.codec.encode;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import java.util.regex.Pattern;

/** Writes trees as YAML. */
public final class YamlText {
  /** Timestamps and base-60 numbers, which YAML 1.1 parsers read as strings only if quoted. */
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?([Tt ].*)?|[-+]?\\d[\\d_]*(:[0-5]?\\d)+(\\.[\\d_]*)?");

  private static final StringQuotingChecker QUOTING = new StringQuotingChecker.Default() {
    @Override
    public boolean needToQuoteValue(String value) {
      return super.needToQuoteValue(value) || NEEDS_QUOTES.matcher(value).matches();
    }
  };

  private static final ObjectWriter YAML = new YAMLMapper(YAMLFactory.builder()
      .stringQuotingChecker(QUOTING)
      .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
      .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
      .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
      .build())
      .writer();

  private YamlText() {}

  public static byte[] of(JsonNode document) {
    return write(YAML, document);
  }

  /** Encodes with sorted keys, as in Kubernetes' responses. */
  public static byte[] sorted(JsonNode document) {
    return write(YAML.with(JsonNodeFeature.WRITE_PROPERTIES_SORTED), document);
  }

  private static byte[] write(ObjectWriter writer, JsonNode document) {
    try {
      return writer.writeValueAsBytes(document);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
