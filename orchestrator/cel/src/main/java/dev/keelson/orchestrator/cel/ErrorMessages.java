package dev.keelson.orchestrator.cel;

import dev.cel.common.CelIssue;
import dev.cel.common.CelValidationException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Error messages for expressions, as Go's library writes them, because people search for them. */
final class ErrorMessages {
  private static final Pattern SYNTAX =
      Pattern.compile("(?=(mismatched|extraneous|missing|no viable|token recognition).*)");
  private static final Pattern CANDIDATES = Pattern.compile(" \\(candidates: .*\\)$", Pattern.DOTALL);

  private ErrorMessages() {}

  static String text(CelValidationException e) {
    if (e.getSource().getContent().size() == 0) {
      return "ERROR: <input>:1:0: " + toGoMessage(e.getErrors().getFirst().getMessage());
    }
    return e.getErrors().stream()
        .map(issue -> CelIssue.formatError(issue.getExprId(), issue.getSourceLocation(),
            toGoMessage(issue.getMessage()))
            .toDisplayString(e.getSource()))
        .collect(Collectors.joining("\n"));
  }

  private static String toGoMessage(String message) {
    var plain = CANDIDATES.matcher(message).replaceFirst("");
    return SYNTAX.matcher(plain).lookingAt() ? "Syntax error: " + plain : plain;
  }
}
