package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.admission.match.ExemptWrites;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.admission.match.PatchedObjects;
import dev.keelson.orchestrator.admission.policy.BoundMutations.Bound;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the mutating policies to writes; each mutation sees the changes of the previous ones. As in Kubernetes, any
 * applied mutation starts the second pass, even one that changes nothing, and every policy with {@code
 * reinvocationPolicy: IfNeeded} that ran in the first pass takes part.
 */
public final class MutatingPolicies implements Mutator {
  private static final FirstPass NO_OP = new FirstPass(false, () -> { });

  private final BoundMutations mutations;
  private final Lookup lookup;
  private final Authorizer authorizer;
  private final PatchedObjects objects;

  /** A bound policy with one of its parameter objects. */
  private record Invocation(Bound bound, Optional<ObjectNode> parameters) {}

  /** FAILED means that the conditions hold, but every mutation has failed with {@code failurePolicy: Ignore}. */
  private enum Outcome { SKIPPED, FAILED, APPLIED }

  public MutatingPolicies(BoundMutations mutations, Lookup lookup, Authorizer authorizer, PatchedObjects objects) {
    this.mutations = mutations;
    this.lookup = lookup;
    this.authorizer = authorizer;
    this.objects = objects;
  }

  @Override
  public void mutate(Review review) {
    firstPass(review).finish();
  }

  @Override
  public FirstPass firstPass(Review review) {
    if (mutations.isEmpty() || review.object().isEmpty() || ExemptWrites.fromPolicies(review)) {
      return NO_OP;
    }
    var invocations = mutations.all().stream().filter(bound -> matchedVersion(bound, review).isPresent())
        .flatMap(bound -> invocations(bound, review).stream()).toList();
    return pass(invocations, review);
  }

  private FirstPass pass(List<Invocation> invocations, Review review) {
    // As in Kubernetes, rules and selectors see the object before any policy of this pass has changed it.
    var versions = invocations.stream().map(each -> matchedVersion(each.bound(), review)).toList();
    var toReinvoke = new ArrayList<Invocation>();
    boolean applied = false;
    for (int i = 0; i < invocations.size(); i++) {
      var invocation = invocations.get(i);
      var outcome = versions.get(i).map(version -> invoke(invocation, version, review)).orElse(Outcome.SKIPPED);
      applied |= outcome == Outcome.APPLIED;
      if (outcome != Outcome.SKIPPED && invocation.bound().policy().reinvoked()) {
        toReinvoke.add(invocation);
      }
    }
    return new FirstPass(applied, () -> pass(toReinvoke, review));
  }

  private Optional<Resource> matchedVersion(Bound bound, Review review) {
    return bound.policy().scope().matchVersion(review, lookup).filter(_ ->
        MatchScope.ofResources(bound.binding().spec().matchResources()).matchVersion(review, lookup).isPresent());
  }

  private List<Invocation> invocations(Bound bound, Review review) {
    var parameters = new ParameterResolver(lookup)
        .resolve(bound.policy().paramKind(), bound.binding().spec().paramRef(), review.subject().namespace());
    parameters.error().ifPresent(why -> fail(bound, review, Reason.FORBIDDEN, why));
    return parameters.found().stream().map(each -> new Invocation(bound, each)).toList();
  }

  private Outcome invoke(Invocation invocation, Resource version, Review review) {
    var policy = invocation.bound().policy();
    var versioned = ConvertedReview.toVersion(version, review, lookup.converter());
    var variables = EvaluationContext.of(versioned, authorizer);
    variables.put("params", EvaluationContext.value(invocation.parameters()));
    var namespace = review.subject().namespace();
    if (!namespace.isEmpty() && !review.subject().resource().qualified().equals("namespaces")) {
      variables.put("namespaceObject", EvaluationContext.value(lookup.findOrRead("", "namespaces", "", namespace)));
    }
    try {
      variables.put("variables", new LazyVariables(policy.variables(), variables, new Budget(Budget.CONDITIONS)));
      if (!policy.conditions().allTrue(variables)) {
        return Outcome.SKIPPED;
      }
    } catch (BadExpression failed) {
      fail(invocation.bound(), review, Reason.INVALID, failed.text());
      return Outcome.SKIPPED;
    }
    var outcome = Outcome.FAILED;
    var changed = versioned.object().orElseThrow();
    for (var mutation : policy.mutations()) {
      var budget = new Budget(Budget.RULES);
      variables.put("object", EvaluationContext.value(Optional.of(changed)));
      variables.put("variables", new LazyVariables(policy.variables(), variables, budget));
      try {
        changed = apply(mutation, version, changed, variables, budget);
        outcome = Outcome.APPLIED;
      } catch (BadExpression failed) {
        fail(invocation.bound(), review, Reason.INVALID, failed.text());
      }
    }
    if (!Trees.same(changed, versioned.object().orElseThrow())) {
      var converted = ConvertedReview.converted(changed, version, review.subject().resource(), lookup.converter());
      review.object().orElseThrow().removeAll().setAll(converted);
    }
    return outcome;
  }

  private ObjectNode apply(
      CompiledMutation mutation, Resource version, ObjectNode object, Map<String, Object> variables, Budget budget) {
    var shape = objects.target(version, object).<Shape>map(Target::shape).orElse(AnyShape.ANY);
    var patched = mutation.apply(object, shape, variables, budget);
    if (!Stream.of("apiVersion", "kind").allMatch(field -> patched.path(field).equals(object.path(field)))) {
      throw new BadExpression("a mutation may not change apiVersion or kind");
    }
    try {
      var read = objects.read(version, patched.deepCopy());
      if (!read.problems().isEmpty()) {
        throw new BadExpression("strict decoding error: " + String.join(", ", read.problems()));
      }
      return read.object();
    } catch (Refusal undecodable) {
      throw new BadExpression(undecodable.text());
    }
  }

  private static void fail(Bound bound, Review review, Reason reason, String why) {
    if (bound.policy().strict()) {
      var message = "policy '%s' with binding '%s' denied request: %s"
          .formatted(bound.policy().name(), bound.binding().name(), why);
      throw new Refusal(reason, Reason.FORBIDDEN.code(), message,
          review.forbidden(message).details().map(details -> details.with(List.of(new Cause("", message, "")))));
    }
  }
}
