package dev.keelson.agent.program;

import dev.keelson.agent.node.InitialTaint;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.value.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** kubelet's {@code --register-with-taints}. */
final class TaintFlag {
  private static final Pattern TAINT = Pattern.compile("([^=:]*)(?:=([^=:]*))?:([^=:]*)");
  private static final List<String> EFFECTS = List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  @Option(names = "--register-with-taints", paramLabel = "KEY=VALUE:EFFECT", split = ",",
      description = "Taints that the node gets when it is first registered, for example dedicated=db:NoSchedule. Use"
          + " \"kubectl taint\" to change them later.")
  private List<String> texts = List.of();

  /** Throws a {@link UserError} that begins with the flag. */
  List<InitialTaint> parse() {
    var taints = new ArrayList<InitialTaint>();
    for (var text : texts.stream().filter(each -> !each.isEmpty()).toList()) {
      var taint = parse(text);
      if (taints.stream().anyMatch(other -> other.key().equals(taint.key()) && other.effect().equals(taint.effect()))) {
        throw invalid(text, "another taint has the same key and effect; remove one");
      }
      taints.add(taint);
    }
    return List.copyOf(taints);
  }

  private static InitialTaint parse(String text) {
    var parts = TAINT.matcher(text);
    if (!parts.matches()) {
      throw invalid(text, "write KEY=VALUE:EFFECT or KEY:EFFECT, for example dedicated=db:NoSchedule");
    }
    var taint = new InitialTaint(parts.group(1), parts.group(2) == null ? "" : parts.group(2), parts.group(3));
    if (!EFFECTS.contains(taint.effect())) {
      throw invalid(text, "the effect must be one of " + String.join(", ", EFFECTS));
    }
    if (!Labels.keyErrors(taint.key()).isEmpty() || !Labels.valueErrors(taint.value()).isEmpty()) {
      throw invalid(text, "key and value have at most 63 letters, digits, '-', '_' and '.', and the key may have a"
          + " prefix such as example.com/");
    }
    return taint;
  }

  private static UserError invalid(String text, String remedy) {
    return new UserError("--register-with-taints: invalid taint " + GoQuote.quote(text) + ": " + remedy);
  }
}
