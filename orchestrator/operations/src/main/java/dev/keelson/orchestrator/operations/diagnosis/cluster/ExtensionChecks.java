package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.operations.diagnosis.service.ServiceChecks;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.admissionregistration.v1.FailurePolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds admission webhooks and aggregated APIs that the API server cannot call. The checks make no calls. */
final class ExtensionChecks {
  /** An extension is usually registered together with the Deployment that serves it. */
  private static final Duration START_GRACE = Duration.ofMinutes(1);
  /** How long a failed call is reported; without another call, it is unknown whether the webhook was repaired. */
  private static final Duration FAILURE_RETENTION = Duration.ofMinutes(10);
  private static final int HTTPS_PORT = 443;

  private record Webhook(String name, WebhookClientConfig client, FailurePolicyType policy) {}

  private ExtensionChecks() {}

  static List<Check<?>> all() {
    return List.of(
        webhooks(ValidatingWebhookConfiguration.TYPE, configuration -> configuration.webhooks().stream()
            .filter(each -> !each.rules().isEmpty())
            .map(each -> new Webhook(each.name(), each.clientConfig(), each.failurePolicy()))),
        webhooks(MutatingWebhookConfiguration.TYPE, configuration -> configuration.webhooks().stream()
            .filter(each -> !each.rules().isEmpty())
            .map(each -> new Webhook(each.name(), each.clientConfig(), each.failurePolicy()))),
        new Check<>(APIService.TYPE, api -> api.spec().hasService(), ExtensionChecks::aggregated));
  }

  private static <T extends ApiObject> Check<T> webhooks(ObjectType<T> type, Function<T, Stream<Webhook>> webhooks) {
    return new Check<>(type, _ -> true, (configuration, facts) -> webhooks.apply(configuration)
        .flatMap(each -> webhook(Ref.of(type, configuration), References.creationTime(configuration), each, facts))
        .toList());
  }

  private static Stream<Finding> webhook(Ref self, Instant created, Webhook webhook, Facts facts) {
    var certificate = CertificateChecks.checkBundle(self, webhook.client().caBundle(), facts.now()).stream();
    if (!webhook.client().hasService()) {
      return Stream.concat(failedCall(self, webhook, facts, () -> Instant.MIN).stream(), certificate);
    }
    var wanted = webhook.client().service();
    var service = Ref.of(Service.TYPE, wanted.namespace(), wanted.name());
    var failure = facts.isMissing(Service.TYPE, wanted.namespace(), wanted.name())
        ? Optional.of(unavailable(self, webhook, service, "does not exist")
            .pendingUntil(created.plus(References.GRACE)))
        : facts.find(Service.TYPE, wanted.namespace(), wanted.name())
            .flatMap(found -> serviceProblem(found, wanted.port().orElse(HTTPS_PORT), facts).map(problem ->
                unavailable(self, webhook, service, problem).suspecting(ServiceChecks.deployments(found, facts))
                    .pendingUntil(created.plus(START_GRACE))));
    var cause = failure.or(() -> failedCall(self, webhook, facts, () -> lastReady(service, facts))
        .map(finding -> finding.suspecting(service)));
    return Stream.concat(cause.stream(), certificate).map(finding -> finding.relatedTo(service));
  }

  /** @param started when the webhook's server last started, which may have repaired it */
  private static Optional<Finding> failedCall(Ref self, Webhook webhook, Facts facts, Supplier<Instant> started) {
    return facts.outage(self, webhook.name())
        .filter(outage -> facts.now().isBefore(outage.last().plus(FAILURE_RETENTION))
            && outage.last().isAfter(started.get()))
        .map(outage -> failing(self, webhook,
            Phrases.withMessage("; its last call failed", Phrases.after("failed to call webhook: ", outage.error())),
            "Repair the webhook's server, correct its address or caBundle, or delete this configuration.")
            .since(outage.first()));
  }

  /** Returns when a pod last became ready, plus 2 s: conditions have whole seconds, and endpoints lag behind. */
  private static Instant lastReady(Ref service, Facts facts) {
    return facts.find(Service.TYPE, service.namespace(), service.name())
        .map(found -> LabelSelector.ofLabels(found.spec().selector())).filter(selector -> !selector.isEverything())
        .flatMap(selector -> facts.select(Pod.TYPE, service.namespace(), selector)).orElse(List.of()).stream()
        .flatMap(pod -> pod.status().condition("Ready").stream()).filter(AnyCondition::isTrue)
        .map(ready -> Reported.since(ready).plusSeconds(2)).max(Comparator.naturalOrder()).orElse(Instant.MIN);
  }

  private static Optional<String> serviceProblem(Service service, int port, Facts facts) {
    if (service.spec().type() == ServiceType.EXTERNAL_NAME) {
      return Optional.empty();
    }
    if (service.spec().ports().stream().noneMatch(each -> each.port() == port)) {
      return Optional.of("has no port " + port);
    }
    return Optional.of("has no ready endpoint").filter(_ -> ServiceChecks.lacksReadyEndpoints(service, facts));
  }

  /** The webhooks of one Service fail together, and give one finding for each policy. */
  private static Finding unavailable(Ref self, Webhook webhook, Ref service, String problem) {
    var why = ", because its Service " + service.namespace() + "/" + service.name() + " " + problem + ".";
    var remedy = "Repair the webhook's Service and pods, or delete this configuration if the webhook was uninstalled.";
    return failing(self, webhook, why, remedy).suspecting(service);
  }

  private static Finding failing(Ref self, Webhook webhook, String why, String remedy) {
    var start = "The webhook " + webhook.name();
    var finding = webhook.policy() == FailurePolicyType.IGNORE
        ? Finding.warning("WebhookUnavailable", self, start + " is skipped" + why, remedy)
        : Finding.error("WebhookUnavailable", self, start + " fails every request that it matches" + why, remedy);
    return finding.variant(webhook.policy() + why);
  }

  private static List<Finding> aggregated(APIService api, Facts facts) {
    var self = Ref.of(APIService.TYPE, api);
    var service = Ref.of(Service.TYPE, api.spec().service().namespace(), api.spec().service().name());
    var failure = api.status().condition("Available").filter(AnyCondition::isFalse).map(condition ->
        Finding.error("APIServiceUnavailable", self, Phrases.withMessage("The API is unavailable", condition.message()),
                "Repair its Service and pods, or delete the APIService; until then, namespaces cannot be deleted.")
            .suspecting(service).suspecting(facts.find(Service.TYPE, service.namespace(), service.name())
                .map(found -> ServiceChecks.deployments(found, facts)).orElse(List.of()))
            .since(Reported.since(condition)).pendingUntil(Reported.since(condition).plus(START_GRACE)));
    var certificate = CertificateChecks.checkBundle(self, api.spec().caBundle(), facts.now());
    return Stream.concat(certificate.stream(), failure.stream()).map(finding -> finding.relatedTo(service)).toList();
  }
}
