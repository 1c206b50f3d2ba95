package dev.keelson.orchestrator.admission.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.admission.webhook.Webhooks.Match;
import dev.keelson.orchestrator.patch.JsonPatch;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.webhook.WebhookCaller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Calls the mutating webhooks one after another; each sees the changes of the previous ones. If one has changed the
 * object, a second and last pass follows: the built-in plugins and policies, then each webhook with {@code
 * reinvocationPolicy: IfNeeded} that has missed a change.
 */
public final class MutatingWebhooks implements Mutator {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Webhooks webhooks;
  private final WebhookCaller caller;
  private final BiFunction<Resource, ObjectNode, ObjectNode> reader;

  /** @param reader decodes and defaults a patched object as if a client had sent it */
  public MutatingWebhooks(Webhooks webhooks, WebhookCaller caller,
      BiFunction<Resource, ObjectNode, ObjectNode> reader) {
    this.webhooks = webhooks;
    this.caller = caller;
    this.reader = reader;
  }

  @Override
  public void mutate(Review review) {
    firstPass(review).finish();
  }

  @Override
  public FirstPass firstPass(Review review) {
    var invoked = new ArrayList<Invoked>();
    int changes = 0;
    int index = -1;
    for (var webhook : webhooks.all(review)) {
      index++;
      var match = webhooks.match(webhook, review);
      if (match.isPresent()) {
        changes += callAndAudit(match.get(), review, new WebhookCall(webhook, 0, index)) ? 1 : 0;
        if (webhook.isReinvoked()) {
          invoked.add(new Invoked(webhook, index, changes));
        }
      }
    }
    int own = changes;
    var left = review.object().filter(_ -> !invoked.isEmpty()).map(ObjectNode::deepCopy);
    return new FirstPass(own > 0, () -> left.ifPresent(before ->
        reinvoke(review, invoked, own + (Trees.same(before, review.object().orElseThrow()) ? 0 : 1))));
  }

  /** @param changes how often the object had changed up to and including this webhook's call */
  private record Invoked(Webhook webhook, int index, int changes) {}

  private void reinvoke(Review review, List<Invoked> invoked, int changesBefore) {
    int changes = changesBefore;
    for (var each : invoked) {
      if (each.changes() < changes) {
        var match = webhooks.match(each.webhook(), review);
        var call = new WebhookCall(each.webhook(), 1, each.index());
        changes += match.isPresent() && callAndAudit(match.get(), review, call) ? 1 : 0;
      }
    }
  }

  /** Returns whether the webhook changed the object. */
  private boolean callAndAudit(Match match, Review review, WebhookCall call) {
    boolean changed = false;
    try {
      changed = apply(match, review, call);
      return changed;
    } finally {
      call.auditMutation(changed);
    }
  }

  private boolean apply(Match match, Review review, WebhookCall call) {
    var webhook = match.webhook();
    var versioned = ConvertedReview.toVersion(match.form(), review, webhooks.converter());
    var reply = webhook.invoke(versioned, caller);
    if (reply.isEmpty()) {
      call.auditFailedOpen("mutation");
    }
    var patch = reply.map(response -> response.path("patch")).filter(JsonNode::isTextual);
    if (patch.isEmpty() || review.object().isEmpty()) {
      return false;
    }
    var object = review.object().get();
    var operations = parsed(webhook, patch.get());
    call.auditPatch(operations);
    var read = reader.apply(match.form(), JsonPatch.apply(versioned.object().orElseThrow(), operations));
    var patched = ConvertedReview.converted(read, match.form(), review.subject().resource(), webhooks.converter());
    if (Trees.same(object, patched)) {
      return false;
    }
    object.removeAll();
    object.setAll(patched);
    return true;
  }

  private static JsonNode parsed(Webhook webhook, JsonNode patch) {
    try {
      return JSON.readTree(patch.binaryValue());
    } catch (JsonProcessingException e) {
      throw Refusals.internal("webhook \"" + webhook.name() + "\" returned a patch that is not valid JSON: "
          + e.getOriginalMessage());
    } catch (IOException e) {
      throw Refusals.internal("webhook \"" + webhook.name() + "\" returned a patch that is not valid base64");
    }
  }
}
