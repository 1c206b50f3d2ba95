package dev.keelson.orchestrator.admission.webhook;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.webhook.WebhookCaller;

/** Calls the validating webhooks one after another, on the request's thread. */
public final class ValidatingWebhooks implements Checker {
  private final Webhooks webhooks;
  private final WebhookCaller caller;

  public ValidatingWebhooks(Webhooks webhooks, WebhookCaller caller) {
    this.webhooks = webhooks;
    this.caller = caller;
  }

  @Override
  public void check(Review review) {
    int index = 0;
    for (var webhook : webhooks.all(review)) {
      var match = webhooks.match(webhook, review);
      if (match.isPresent()) {
        var call = new WebhookCall(webhook, 0, index++);
        if (webhook.invoke(ConvertedReview.toVersion(match.get().form(), review, webhooks.converter()), caller)
            .isEmpty()) {
          call.auditFailedOpen("validating");
        }
      }
    }
  }
}
