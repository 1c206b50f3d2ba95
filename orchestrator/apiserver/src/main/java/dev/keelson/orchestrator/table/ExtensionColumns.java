package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhookConfiguration;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;

/** The columns of webhooks, admission policies and APIServices. */
public final class ExtensionColumns {
  /** The mutating kind uses this table too. */
  public static final TableConverter WEBHOOKS = Columns.named(ValidatingWebhookConfiguration::of)
      .number("Webhooks", configuration -> configuration.webhooks().size())
      .age().table();

  public static final TableConverter VALIDATING_ADMISSION_POLICY = Columns.named(ValidatingAdmissionPolicy::of)
      .number("Validations", policy -> policy.spec().validations().size())
      .text("ParamKind", policy -> parameter(policy.spec().paramKind()))
      .age().table();
  public static final TableConverter MUTATING_ADMISSION_POLICY = Columns.named(MutatingAdmissionPolicy::of)
      .number("Mutations", policy -> policy.spec().mutations().size())
      .text("ParamKind", policy -> parameter(policy.spec().paramKind()))
      .age().table();
  /** The mutating kind uses this table too. */
  public static final TableConverter ADMISSION_POLICY_BINDING = Columns.named(ValidatingAdmissionPolicyBinding::of)
      .text("PolicyName", binding -> binding.spec().policyName())
      .text("ParamRef", ExtensionColumns::reference)
      .age().table();
  public static final TableConverter API_SERVICE = Columns.named(APIService::of)
      .text("Service", ExtensionColumns::service)
      .text("Available", ExtensionColumns::available)
      .age().table();

  private ExtensionColumns() {}

  private static String parameter(ParamKind kind) {
    return kind.isPresent() ? kind.apiVersion() + "/" + kind.kind() : Cells.UNSET;
  }

  private static String reference(ValidatingAdmissionPolicyBinding binding) {
    var reference = binding.spec().paramRef();
    if (!reference.isPresent()) {
      return Cells.UNSET;
    }
    return Cells.or(reference.namespace(), "*") + "/" + reference.name();
  }

  private static String service(APIService service) {
    var backend = service.spec().service();
    return backend.isPresent() ? backend.namespace() + "/" + backend.name() : "Local";
  }

  private static String available(APIService service) {
    return service.status().condition("Available")
        .map(condition -> condition.isTrue() ? "True" : condition.status() + " (" + condition.reason() + ")")
        .orElse("Unknown");
  }
}
