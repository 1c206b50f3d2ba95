package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.match.AdmissionEnvironments;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.type.ShapeTypes;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.admissionregistration.v1.ExpressionWarning;
import dev.keelson.orchestrator.types.admissionregistration.v1.NamedRuleWithOperations;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicySpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the expressions of a policy against the types of the resources that it matches. Errors are only reported in
 * the policy's status; the policy is still in force.
 */
public final class TypeCheck {
  private static final int KINDS_MAX = 10;

  private final Supplier<Registry> registry;

  public TypeCheck(Supplier<Registry> registry) {
    this.registry = registry;
  }

  /** Returns the type errors of the policy's expressions; none if the policy names no resources. */
  public List<ExpressionWarning> warnings(ValidatingAdmissionPolicy policy) {
    var spec = policy.spec();
    var warnings = new ArrayList<ExpressionWarning>();
    var languages = new LinkedHashMap<String, CelEnvironment>();
    kinds(spec.matchConstraints().resourceRules()).forEach(resource ->
        languages.put(resource.version().group() + "/" + resource.version().version() + ", Kind=" + resource.kind(),
            language(spec, resource)));
    for (int i = 0; i < spec.validations().size(); i++) {
      var validation = spec.validations().get(i);
      var path = "spec.validations[" + i + "]";
      warning(path + ".expression", validation.expression(), languages).ifPresent(warnings::add);
      warning(path + ".messageExpression", validation.messageExpression(), languages).ifPresent(warnings::add);
    }
    return warnings;
  }

  private static Optional<ExpressionWarning> warning(String path, String expression,
      Map<String, CelEnvironment> languages) {
    var text = expression.isEmpty() ? "" : languages.entrySet().stream()
        .flatMap(each -> typeError(each.getKey(), each.getValue(), expression)).collect(Collectors.joining("\n"));
    return text.isEmpty()
        ? Optional.empty() : Optional.of(ExpressionWarning.empty().setFieldRef(path).setWarning(text));
  }

  private static Stream<String> typeError(String kind, CelEnvironment language, String expression) {
    try {
      var _ = language.typeCheck(expression);
      return Stream.of();
    } catch (BadExpression e) {
      return Stream.of(kind + ": " + e.text() + "\n");
    }
  }

  /** Returns the resources that the rules name without wildcards. Skips subresources, whose kinds may differ. */
  private List<Resource> kinds(List<NamedRuleWithOperations> rules) {
    return rules.stream().flatMap(rule -> names(rule.apiGroups()).flatMap(group ->
            names(rule.apiVersions()).flatMap(version -> rule.resources().stream()
                .filter(plural -> !plural.contains("*") && !plural.contains("/"))
                .flatMap(plural -> registry.get().find(new GroupVersion(group, version), plural).stream()))))
        .distinct().limit(KINDS_MAX)
        .sorted(Comparator.comparing(Resource::group).thenComparing(each -> each.version().version())
            .thenComparing(Resource::kind)).toList();
  }

  private static Stream<String> names(List<String> names) {
    return names.stream().anyMatch(name -> name.contains("*")) ? Stream.of() : names.stream();
  }

  private CelEnvironment language(ValidatingAdmissionPolicySpec spec, Resource resource) {
    var types = new ShapeTypes();
    var object = types.of(resource.kind(), resource.shape());
    var language = AdmissionEnvironments.strict().with(Map.of("object", object, "oldObject", object));
    var kind = spec.paramKind();
    if (kind.isPresent()) {
      var parameters = registry.get().findKind(GroupVersion.of(kind.apiVersion()), kind.kind());
      language = parameters.isEmpty() ? language : language.with(Map.of(AdmissionEnvironments.PARAMETERS,
          types.of(parameters.get().kind() + "Parameters", parameters.get().shape())));
    }
    var variables = new Variables(language);
    spec.variables().forEach(variables::tryAdd);
    return variables.language();
  }
}
