package dev.keelson.agent.program.crictl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.value.Trees;
import java.io.IOException;
import java.io.PrintStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints a tree as JSON, as YAML or through a template. */
final class Documents {
  private static final Pattern FIELD = Pattern.compile("\\{\\{\\s*((?:\\.\\w+)+)\\s*}}");

  private Documents() {}

  static void printJson(PrintStream out, JsonNode document) {
    out.writeBytes(JsonText.pretty(document));
    out.println();
  }

  static void printYaml(PrintStream out, JsonNode document) throws IOException {
    var factory = YAMLFactory.builder().stringQuotingChecker(new Quoting())
        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).disable(YAMLGenerator.Feature.SPLIT_LINES)
        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES).build();
    out.writeBytes(new YAMLMapper(factory).writeValueAsBytes(Trees.sorted(document)));
    out.println();
  }

  /** Supports the part of Go's templates that selects strings, numbers and booleans: <code>{{.info.pid}}</code>. */
  static void printTemplate(PrintStream out, JsonNode document, String template) {
    if (FIELD.matcher(template).replaceAll("").contains("{{")) {
      throw new UserError("--template supports only fields, such as {{.info.pid}}: for more, use --output=json and jq");
    }
    out.println(FIELD.matcher(template).replaceAll(field -> {
      var value = document.at(field.group(1).replace('.', '/'));
      if (!value.isValueNode()) {
        throw new UserError("--template: " + field.group(1) + (value.isMissingNode() ? " does not exist"
            : " is not a single value") + "; --output=json shows all fields");
      }
      return Matcher.quoteReplacement(value.asText());
    }));
  }

  /** Without quotes, a reader would take IDs such as 12e4, and timestamps, for numbers and times. */
  private static final class Quoting extends StringQuotingChecker.Default {
    @Override
    public boolean needToQuoteValue(String value) {
      return super.needToQuoteValue(value) || looksLikeYAMLNumber(value);
    }
  }
}
