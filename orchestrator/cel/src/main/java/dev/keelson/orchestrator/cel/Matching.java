package dev.keelson.orchestrator.cel;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.standard.MatchesFunction.MatchesOverload;
import java.util.Collection;

/** {@code matches} with the limit of {@link Patterns}. The library's own function compiles patterns of any size. */
final class Matching {
  private static final String NAME = "matches";
  private static final int CACHED_CHARS_MAX = 256 << 10;
  /** Soft, because a short pattern can compile to megabytes. */
  private static final Cache<String, Pattern> COMPILED = CacheBuilder.newBuilder().softValues()
      .maximumWeight(CACHED_CHARS_MAX).<String, Pattern>weigher((text, _) -> text.length() + 256).build();

  private Matching() {}

  /** Whether {@link #bindings} replaces this standard overload. */
  static boolean replaces(Object overload) {
    return overload instanceof MatchesOverload;
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(NAME, binding("matches"), binding("matches_string"));
  }

  private static CelFunctionBinding binding(String overload) {
    return CelFunctionBinding.from(overload, String.class, String.class,
        (text, pattern) -> compiled(pattern).matcher(text).find());
  }

  /** @throws BadExpression if a pattern that is written as a literal is invalid or too large */
  static void checkLiterals(CelAbstractSyntaxTree expression) {
    try {
      CelNavigableAst.fromAst(expression).getRoot().allNodes()
          .filter(node -> node.getKind() == Kind.CALL && node.expr().call().function().equals(NAME))
          .map(node -> node.expr().call().args().getLast())
          .filter(last -> last.getKind() == Kind.CONSTANT && last.constant().getKind() == CelConstant.Kind.STRING_VALUE)
          .forEach(literal -> compiled(literal.constant().stringValue()));
    } catch (IllegalArgumentException invalid) {
      throw new BadExpression(String.valueOf(invalid.getMessage()));
    }
  }

  /** @throws IllegalArgumentException if it is invalid or too large; {@link Expression} reports its message */
  static Pattern compiled(String pattern) {
    var known = COMPILED.getIfPresent(pattern);
    if (known == null) {
      try {
        known = Patterns.compile(pattern);
      } catch (PatternSyntaxException invalid) {
        throw new IllegalArgumentException(invalid.getMessage(), invalid);
      }
      COMPILED.put(pattern, known);
    }
    return known;
  }
}
