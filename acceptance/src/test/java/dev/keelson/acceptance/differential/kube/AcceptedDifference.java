package dev.keelson.acceptance.differential.kube;

import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The only ways in which Keelson's answer may differ from the real one. Each has a row in docs/kubernetes.md. They are
 * applied in this order, each to a copy of both answers, from which it removes its difference and nothing else.
 */
enum AcceptedDifference {
  /** Kubernetes iterates over Go maps, so its own order varies, and it validates parts of an update twice. */
  ERROR_ORDER {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer, UnaryOperator.identity()));
    }
  },

  /** Kubernetes prints its internal Go structs, whose fields have other names than those of the API. */
  INTERNAL_STRUCT {
    @Override
    Pair remove(Pair pair) {
      var fields = pair.real().causes().valueStream()
          .filter(cause -> GO_STRUCT.matcher(cause.path("message").asText()).lookingAt())
          .map(cause -> cause.path("field").asText()).collect(Collectors.toSet());
      return pair.map(answer -> FieldErrors.rewrite(answer, cause -> fields.contains(cause.path("field").asText())
          ? cause.put("message", FieldErrors.withoutStruct(cause.path("message").asText())) : cause));
    }
  },

  /** After "is immutable" and the like, Kubernetes prints a diff of its internal structs. */
  DIFF_FORMAT {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer, cause ->
          cause.put("message", cause.path("message").asText().replaceFirst("(?s)^(Forbidden: [^\n]*\n).+", "$1"))));
    }
  };

  private static final Pattern GO_STRUCT = Pattern.compile("\\w+ value: \\[?\\{\"[A-Z]\\w*\":");

  record Pair(Answer real, Answer ours) {
    Pair map(UnaryOperator<Answer> change) {
      return new Pair(change.apply(real), change.apply(ours));
    }

    boolean agrees() {
      return real.equals(ours);
    }
  }

  abstract Pair remove(Pair pair);

  /** As the documentation names it. */
  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
