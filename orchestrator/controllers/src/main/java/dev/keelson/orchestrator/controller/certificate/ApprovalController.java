package dev.keelson.orchestrator.controller.certificate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.pki.Signer;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.value.Times;
import java.time.InstantSource;

/**
 * Approves requests of nodes for client certificates, if the requester has permission. Denies the request of a
 * bootstrap token for the name of a node that is Ready: that certificate would give access to the Secrets of its pods.
 */
public final class ApprovalController implements Controller {
  private static final ResourceType ACCESS_REVIEWS =
      new ResourceType("authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview");

  private final ApiClient client;
  private final InstantSource clock;
  private final Indexer requests;
  private final Indexer nodes;

  public ApprovalController(ControllerContext context) {
    this.client = context.client();
    this.clock = context.clock();
    this.requests = context.informers().of(ResourceTypes.CERTIFICATE_SIGNING_REQUESTS);
    this.nodes = context.informers().of(ResourceTypes.NODES);
  }

  @Override
  public String name() {
    return "certificatesigningrequest-approving";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.CERTIFICATE_SIGNING_REQUESTS);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    requests.get(key).ifPresent(object -> {
      var request = new Request(object);
      if (request.certificate().isEmpty() && !request.isApproved() && !request.isDenied() && isOfNode(request)) {
        review(key, object, request);
      }
    });
    return Outcome.SETTLED;
  }

  private static boolean isOfNode(Request request) {
    try {
      return request.signer().filter(signer -> signer == Signer.KUBE_APISERVER_CLIENT_KUBELET)
          .filter(signer -> signer.objection(request.parsed(), request.usages()).isEmpty()).isPresent();
    } catch (IllegalArgumentException unreadable) {
      return false;
    }
  }

  private void review(ObjectKey key, ObjectNode object, Request request) {
    SigningRequest parsed = request.parsed();
    if (parsed.commonName().equals(request.user()) && isAllowed(object, "selfnodeclient")) {
      approve(key, object, "Auto approving self kubelet client certificate after SubjectAccessReview.");
    } else if (isAllowed(object, "nodeclient")) {
      var node = parsed.commonName().replaceFirst("^system:node:", "");
      if (request.user().startsWith("system:bootstrap:") && isReady(node)) {
        decide(key, object, new Condition("Denied", "True", "NodeNameInUse", nameInUse(node)));
      } else {
        approve(key, object, "Auto approving kubelet client certificate after SubjectAccessReview.");
      }
    }
  }

  private static String nameInUse(String node) {
    return "a node named \"" + node + "\" already exists and is Ready. Choose another name with --node-name. To replace"
        + " that node, stop it and wait until it is NotReady, or run: kubectl delete node " + node;
  }

  private boolean isReady(String node) {
    return nodes.get(ObjectKey.of(node)).stream()
        .flatMap(object -> object.path("status").path("conditions").valueStream())
        .anyMatch(each -> each.path("type").asText().equals("Ready") && each.path("status").asText().equals("True"));
  }

  private boolean isAllowed(ObjectNode object, String subresource) {
    var review = JsonNodeFactory.instance.objectNode();
    var from = object.path("spec");
    var spec = review.putObject("spec").put("user", from.path("username").asText(""));
    if (from.has("uid")) {
      spec.put("uid", from.path("uid").asText());
    }
    for (var field : new String[] {"groups", "extra"}) {
      if (from.has(field)) {
        spec.set(field, from.path(field).deepCopy());
      }
    }
    spec.putObject("resourceAttributes").put("verb", "create").put("group", "certificates.k8s.io")
        .put("resource", "certificatesigningrequests").put("subresource", subresource).put("version", "*");
    return client.create(ACCESS_REVIEWS, "", review).path("status").path("allowed").asBoolean(false);
  }

  private void approve(ObjectKey key, ObjectNode object, String message) {
    decide(key, object, new Condition("Approved", "True", "AutoApproved", message));
  }

  private void decide(ObjectKey key, ObjectNode object, Condition decision) {
    var decided = object.deepCopy();
    var now = Times.seconds(clock.instant());
    Conditions.put(decided.withObjectProperty("status"), decision, now).put("lastUpdateTime", now);
    client.put(ResourceTypes.CERTIFICATE_SIGNING_REQUESTS, key, "approval", decided);
  }
}
