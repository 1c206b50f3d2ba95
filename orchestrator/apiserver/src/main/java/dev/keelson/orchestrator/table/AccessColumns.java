package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.types.flowcontrol.v1.QueuingConfiguration;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.types.rbac.v1.Subject;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import dev.keelson.orchestrator.value.HumanDuration;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The columns of roles, bindings, certificates, leases, priority classes and flow control. */
public final class AccessColumns {
  /** ClusterRoleBindings have the same fields. */
  public static final TableConverter BINDING = Columns.named(RoleBinding::of)
      .text("Role", binding -> binding.roleRef().kind() + "/" + binding.roleRef().name())
      .age()
      .text("Users", binding -> subjects(binding, "User")).wide()
      .text("Groups", binding -> subjects(binding, "Group")).wide()
      .text("ServiceAccounts", binding -> subjects(binding, "ServiceAccount")).wide().table();

  public static final TableConverter CERTIFICATE_SIGNING_REQUEST = Columns.named(CertificateSigningRequest::of)
      .age()
      .text("SignerName", Cells.NONE, request -> request.spec().signerName())
      .text("Requestor", request -> request.spec().username())
      .text("RequestedDuration", AccessColumns::requestedDuration)
      .text("Condition", AccessColumns::condition).table();
  public static final TableConverter LEASE = Columns.named(Lease::of)
      .text("Holder", lease -> lease.spec().holderIdentity().orElse(""))
      .age().table();
  public static final TableConverter PRIORITY_CLASS = Columns.named(PriorityClass::of)
      .number("Value", PriorityClass::value)
      .flag("Global-Default", PriorityClass::globalDefault)
      .age()
      .text("PreemptionPolicy", "PreemptLowerPriority", PriorityClass::preemptionPolicyText).table();
  public static final TableConverter RUNTIME_CLASS = Columns.named(RuntimeClass::of)
      .text("Handler", RuntimeClass::handler)
      .age().table();
  public static final TableConverter FLOW_SCHEMA = Columns.named(FlowSchema::of)
      .text("PriorityLevel", schema -> schema.spec().priorityLevelConfiguration().name())
      .number("MatchingPrecedence", schema -> schema.spec().matchingPrecedence())
      .text("DistinguisherMethod", Cells.NONE, schema -> schema.spec().distinguisherMethod().type())
      .age()
      .text("MissingPL", "?",
          schema -> schema.status().condition("Dangling").map(AnyCondition::status).orElse("")).table();
  public static final TableConverter PRIORITY_LEVEL_CONFIGURATION = Columns.named(PriorityLevelConfiguration::of)
      .text("Type", level -> level.spec().type())
      .text("NominalConcurrencyShares",
          level -> Cells.or(level.spec().limited().nominalConcurrencyShares(), Cells.NONE))
      .text("Queues", level -> queuing(level, QueuingConfiguration::queues))
      .text("HandSize", level -> queuing(level, QueuingConfiguration::handSize))
      .text("QueueLengthLimit", level -> queuing(level, QueuingConfiguration::queueLengthLimit))
      .age().table();

  private AccessColumns() {}

  private static String subjects(RoleBinding binding, String kind) {
    return binding.subjects().stream()
        .filter(subject -> subject.kind().equals(kind))
        .map(AccessColumns::subject)
        .collect(Collectors.joining(", "));
  }

  private static String subject(Subject subject) {
    return subject.kind().equals("ServiceAccount") ? subject.namespace() + "/" + subject.name() : subject.name();
  }

  private static String requestedDuration(CertificateSigningRequest request) {
    var seconds = request.spec().expirationSeconds();
    return seconds.isPresent() ? HumanDuration.of(Duration.ofSeconds(seconds.getAsInt())) : Cells.NONE;
  }

  private static String condition(CertificateSigningRequest request) {
    var conditions = new ArrayList<String>();
    for (var type : List.of("Approved", "Denied", "Failed")) {
      for (var condition : request.status().conditions()) {
        if (condition.type().equals(type)) {
          conditions.add(type);
        }
      }
    }
    if (!request.status().certificateText().isEmpty()) {
      conditions.add("Issued");
    }
    return conditions.isEmpty() ? "Pending" : String.join(",", conditions);
  }

  private static String queuing(PriorityLevelConfiguration level, ToIntFunction<QueuingConfiguration> field) {
    var queuing = level.spec().limited().limitResponse().queuing();
    return queuing.isPresent() ? Integer.toString(field.applyAsInt(queuing)) : Cells.NONE;
  }
}
