package dev.keelson.orchestrator.admission.webhook;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.webhook.Caller;

/** Calls the validating webhooks one after another, on the request's thread. */
public final class ValidatingWebhooks implements Checker {
  private final Webhooks webhooks;
  private final Caller caller;

  public ValidatingWebhooks(Webhooks webhooks, Caller caller) {
    this.webhooks = webhooks;
    this.caller = caller;
  }

  @Override
  public void check(Review review) {
    int index = 0;
    for (var webhook : webhooks.all(review)) {
      var interested = webhooks.interest(webhook, review);
      if (interested.isPresent()) {
        var call = new WebhookCall(webhook, 0, index++);
        if (webhook.ask(ConvertedReview.as(interested.get().form(), review, webhooks.forms()), caller).isEmpty()) {
          call.auditFailedOpen("validating");
        }
      }
    }
  }
}
