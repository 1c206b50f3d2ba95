package dev.keelson.orchestrator.authz;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Attribute-based access control: one policy per line of {@code --authorization-policy-file}, read once. */
public final class AbacAuthorizer implements Authorizer {
  static final String FORMAT_HINT = "write one JSON object on each line, without an enclosing list";

  private static final Logger LOG = LoggerFactory.getLogger(AbacAuthorizer.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<PolicyLine> lines;

  private AbacAuthorizer(List<PolicyLine> lines) {
    this.lines = List.copyOf(lines);
  }

  /** Reads a policy file. An error names the file and the line. */
  public static AbacAuthorizer read(Path file) throws IOException {
    return parse(TextFile.read(file), LOG::warn);
  }

  static AbacAuthorizer parse(TextFile file, Consumer<String> warnings) throws IOException {
    var lines = new ArrayList<PolicyLine>();
    var texts = file.lines();
    for (int i = 0; i < texts.size(); i++) {
      var text = Typography.strip(texts.get(i));
      if (text.isEmpty() || text.startsWith("#")) {
        continue;
      }
      var location = file.location(i + 1);
      try (var parser = JSON.createParser(text)) {
        lines.add(PolicyLine.of(JSON.readTree(parser), warning -> warnings.accept(location + ": " + warning)));
        var rest = text.substring((int) parser.currentLocation().getCharOffset()).strip();
        if (!rest.isEmpty() && !rest.startsWith("#")) {
          warnings.accept(location + ": the text after the first policy is ignored; " + FORMAT_HINT);
        }
      } catch (JsonProcessingException broken) {
        var cause = broken.getOriginalMessage().replaceFirst(" \\((start marker|for \\w+ starting) at .*", "");
        throw file.error(i + 1, cause + "; " + FORMAT_HINT);
      } catch (IllegalArgumentException invalid) {
        throw file.error(i + 1, String.valueOf(invalid.getMessage()));
      }
    }
    if (lines.isEmpty()) {
      warnings.accept(file.name() + ": the file contains no policies, so it allows nothing");
    }
    return new AbacAuthorizer(lines);
  }

  @Override
  public Decision decide(Attributes attributes) {
    return lines.stream().anyMatch(line -> line.allows(attributes))
        ? Decision.allow("")
        : Decision.noOpinion("No policy matched.");
  }

  @Override
  public UserRules rules(User user, String namespace) {
    return new UserRules(
        lines.stream().filter(line -> line.isFor(user)).flatMap(line -> line.rules(namespace).stream()).toList(), "");
  }
}
