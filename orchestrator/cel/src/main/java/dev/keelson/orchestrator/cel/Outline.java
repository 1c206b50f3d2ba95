package dev.keelson.orchestrator.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.types.CelTypes;
import dev.keelson.orchestrator.cel.cost.Estimator;
import dev.keelson.orchestrator.cel.type.Declared;

/** What is known of an expression before it is evaluated. */
public final class Outline {
  private final CelAbstractSyntaxTree ast;

  Outline(CelAbstractSyntaxTree ast) {
    this.ast = ast;
  }

  /** Of its result, as the language names it: {@code bool}, {@code list}. */
  public String type() {
    return ast.getResultType().name();
  }

  /** Of its result, with parameters: {@code list(int)}. */
  public String fullType() {
    return CelTypes.format(ast.getResultType());
  }

  /** Of its result, to be that of a variable in other expressions. */
  public Declared result() {
    return Declared.of(ast.getResultType());
  }

  public boolean uses(String variable) {
    return ast.getReferenceMap().values().stream().anyMatch(reference -> reference.name().equals(variable));
  }

  /**
   * What it costs at most.
   *
   * @param root the type of the value that it is about
   */
  public long cost(Declared root) {
    return Estimator.most(ast, root);
  }
}
