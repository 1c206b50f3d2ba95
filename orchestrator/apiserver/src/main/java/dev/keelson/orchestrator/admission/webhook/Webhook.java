package dev.keelson.orchestrator.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.admission.match.MatchConditions;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.call.WaitTimer;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.admission.v1.AdmissionRequest;
import dev.keelson.orchestrator.types.admission.v1.AdmissionReview;
import dev.keelson.orchestrator.types.admissionregistration.v1.FailurePolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhook;
import dev.keelson.orchestrator.types.admissionregistration.v1.ReinvocationPolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.SideEffectClass;
import dev.keelson.orchestrator.webhook.WebhookCaller;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A webhook: the server to call, and the writes that it applies to (MutatingWebhook, ValidatingWebhook).
 *
 * @param configuration the name of the object that defines it
 * @param definition the webhook's settings; a validating webhook has the same, except for the reinvocation policy
 * @param ids generates the UIDs of AdmissionReviews
 */
record Webhook(
    String configuration, MutatingWebhook definition, MatchScope interest, Optional<MatchConditions> conditions,
    Supplier<String> ids, FailedCalls failures) {
  private static final int DEFAULT_TIMEOUT_SECONDS = 10;

  static Webhook of(String configuration, MutatingWebhook definition, Supplier<String> ids, InstantSource clock) {
    var conditions = definition.matchConditions();
    return new Webhook(configuration, definition, MatchScope.ofWebhook(definition),
        conditions.isEmpty() ? Optional.empty() : Optional.of(MatchConditions.of(conditions)), ids,
        new FailedCalls(clock));
  }

  String name() {
    return definition.name();
  }

  boolean isReinvoked() {
    return definition.reinvocationPolicy() == ReinvocationPolicyType.IF_NEEDED;
  }

  private boolean failsClosed() {
    return definition.failurePolicy() != FailurePolicyType.IGNORE;
  }

  /** Returns the resource version in which to send the write; empty if the webhook does not apply. */
  Optional<Resource> matchedVersion(Review review, Lookup lookup, Authorizer authorizer) {
    return interest.matchVersion(review, lookup)
        .filter(form -> matchesConditions(ConvertedReview.toVersion(form, review, lookup.converter()), authorizer));
  }

  private boolean matchesConditions(Review review, Authorizer authorizer) {
    try {
      return conditions.isEmpty() || conditions.get().allTrue(EvaluationContext.of(review, authorizer));
    } catch (BadExpression failed) {
      if (failsClosed()) {
        throw review.forbidden("failed to evaluate match conditions of webhook \"" + name() + "\": " + failed.text());
      }
      return false;
    }
  }

  /**
   * Calls the webhook and returns its response if it allows the write.
   *
   * @return empty if the call failed and the failure policy is Ignore
   * @throws Refusal if the webhook denies the write, or the call failed and the failure policy is Fail
   */
  Optional<JsonNode> invoke(Review review, WebhookCaller caller) {
    var effects = definition.sideEffects();
    if (review.dryRun() && effects != SideEffectClass.NONE && effects != SideEffectClass.NONE_ON_DRY_RUN) {
      throw Refusals.badRequest("admission webhook \"" + name() + "\" does not support dry run");
    }
    var admissionReview = admissionReview(review);
    WaitTimer.begin();
    try {
      var limit = Duration.ofSeconds(definition.timeoutSeconds().orElse(DEFAULT_TIMEOUT_SECONDS));
      // No codec has checked the types in the response, so it is read as a tree.
      var response = caller.call(definition.clientConfig(), admissionReview.json(), limit).path("response");
      var uid = admissionReview.request().uid();
      if (!uid.equals(response.path("uid").textValue())) {
        throw new CallFailed("expected response.uid=\"" + uid + "\", got " + response.path("uid"));
      }
      failures.clear();
      response.path("warnings").forEach(warning -> review.warnings().accept(warning.asText()));
      response.path("auditAnnotations").properties()
          .forEach(each -> AuditContext.current().annotate(name() + "/" + each.getKey(), each.getValue().asText()));
      if (!response.path("allowed").asBoolean()) {
        throw denied(response.path("status"));
      }
      return Optional.of(response);
    } catch (CallFailed failed) {
      failures.add(String.valueOf(failed.getMessage()));
      if (failsClosed()) {
        throw Refusals.internal("failed calling webhook \"" + name() + "\": " + failed.getMessage());
      }
      return Optional.empty();
    } finally {
      WaitTimer.end();
    }
  }

  private AdmissionReview admissionReview(Review review) {
    var version = definition.admissionReviewVersions().stream()
        .filter(each -> each.equals("v1") || each.equals("v1beta1")).findFirst().orElse("v1");
    var admissionReview =
        AdmissionReview.empty().setKind("AdmissionReview").setApiVersion("admission.k8s.io/" + version);
    var request = admissionReview.editRequest().setUid(ids.get());
    request.tree().setAll(EvaluationContext.request(review).tree());
    review.object().ifPresentOrElse(request::setObject, () -> request.setNull(AdmissionRequest.OBJECT_FIELD));
    review.old().ifPresentOrElse(request::setOldObject, () -> request.setNull(AdmissionRequest.OLD_OBJECT_FIELD));
    return admissionReview;
  }

  /** Builds the error for a denied write, with the webhook's own message if it sent one. */
  private Refusal denied(JsonNode status) {
    var by = "admission webhook \"" + name() + "\" denied the request";
    var message = status.path("message").asText();
    var reason = status.path("reason").asText();
    var why = !message.isEmpty() ? ": " + message : !reason.isEmpty() ? ": " + reason : " without explanation";
    var known = Stream.of(Reason.values()).filter(each -> each.text().equals(reason)).findFirst()
        .orElse(Reason.UNKNOWN);
    return new Refusal(known, Math.max(status.path("code").asInt(), Reason.BAD_REQUEST.code()), by + why,
        Optional.empty());
  }
}
