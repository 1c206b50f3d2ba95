package dev.keelson.orchestrator.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.types.CelTypes;
import dev.keelson.orchestrator.cel.cost.Estimator;
import dev.keelson.orchestrator.cel.type.DeclType;

/** A type-checked expression: its result type, the variables it uses and its estimated cost. */
public final class CheckedExpression {
  private final CelAbstractSyntaxTree ast;

  CheckedExpression(CelAbstractSyntaxTree ast) {
    this.ast = ast;
  }

  /** Returns the name of the result type: {@code bool}, {@code list}. */
  public String type() {
    return ast.getResultType().name();
  }

  /** Returns the result type with its parameters: {@code list(int)}. */
  public String fullType() {
    return CelTypes.format(ast.getResultType());
  }

  /** Returns the result type, for declaring a variable in other expressions. */
  public DeclType result() {
    return DeclType.of(ast.getResultType());
  }

  public boolean uses(String variable) {
    return ast.getReferenceMap().values().stream().anyMatch(reference -> reference.name().equals(variable));
  }

  /** Estimates the maximum cost, given the type of the value that the expression validates. */
  public long cost(DeclType root) {
    return Estimator.maxCost(ast, root);
  }
}
