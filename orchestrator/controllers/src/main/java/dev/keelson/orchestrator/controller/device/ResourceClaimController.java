package dev.keelson.orchestrator.controller.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates the claims of a pod from their templates, and reserves claims for pods that bypass the scheduler. */
public final class ResourceClaimController implements Controller {
  private static final String ENTRY_ANNOTATION = "resource.kubernetes.io/pod-claim-name";
  private static final int CONSUMERS_MAX = 256;
  /** With its suffix, a generated name fits into the value of a label. */
  private static final int PREFIX_LENGTH_MAX = 54;
  private static final int SUFFIX_LENGTH = 8;

  private final ApiClient client;
  private final EventRecorder events;
  private final Indexer pods;
  private final Indexer claims;
  private final Indexer templates;

  public ResourceClaimController(ControllerContext context) {
    client = context.client();
    events = context.events();
    pods = context.informers().of(ResourceTypes.PODS);
    claims = context.informers().of(ResourceTypes.RESOURCE_CLAIMS);
    templates = context.informers().of(ResourceTypes.RESOURCE_CLAIM_TEMPLATES);
  }

  @Override
  public String name() {
    return "resourceclaim";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.PODS, (_, after) ->
        after.filter(PodClaims::any).map(ObjectKey::of).ifPresent(sources::wake));
    sources.on(ResourceTypes.RESOURCE_CLAIM_TEMPLATES, template -> users(template, "resourceClaimTemplateName"));
    sources.on(ResourceTypes.RESOURCE_CLAIMS, claim -> OwnerReferences.controllerName(claim, "", "Pod")
        .filter(_ -> claim.path("metadata").path("annotations").has(ENTRY_ANNOTATION))
        .map(owner -> Stream.of(new ObjectKey(Metadata.namespace(claim), owner)))
        .orElseGet(() -> users(claim, "resourceClaimName")));
  }

  private Stream<ObjectKey> users(ObjectNode object, String field) {
    return pods.inNamespace(Metadata.namespace(object)).stream()
        .filter(pod -> entries(pod).anyMatch(entry -> entry.path(field).asText().equals(Metadata.name(object))))
        .map(ObjectKey::of);
  }

  private static Stream<JsonNode> entries(JsonNode pod) {
    return pod.path("spec").path("resourceClaims").valueStream();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    pods.get(key).filter(Pods::isActive).ifPresent(pod -> {
      generate(pod);
      if (!Pods.nodeName(pod).isEmpty()) {
        PodClaims.names(pod).values().forEach(name ->
            claims.get(new ObjectKey(key.namespace(), name)).ifPresent(claim -> reserve(claim, pod)));
      }
    });
    return Outcome.SETTLED;
  }

  private void generate(ObjectNode pod) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", Metadata.uid(pod));
    var statuses = patch.putObject("status").putArray("resourceClaimStatuses");
    for (var entry : entries(pod).filter(PodClaims::isGenerated).toList()) {
      var recorded = PodClaims.status(pod, entry).map(status -> status.path("resourceClaimName").asText(""));
      if (!recorded.equals(Optional.of(""))) {
        existing(pod, entry, recorded).or(() -> create(pod, entry)).filter(name -> !recorded.equals(Optional.of(name)))
            .ifPresent(name ->
                statuses.addObject().put("name", entry.path("name").asText()).put("resourceClaimName", name));
      }
    }
    if (!statuses.isEmpty()) {
      client.patch(ResourceTypes.PODS, ObjectKey.of(pod), Patch.strategic(patch).status());
    }
  }

  private Optional<String> existing(ObjectNode pod, JsonNode entry, Optional<String> recorded) {
    var own = claims.controlledBy(Metadata.uid(pod)).stream()
        .filter(claim -> Metadata.namespace(claim).equals(Metadata.namespace(pod))).toList();
    return recorded.filter(name -> own.stream().map(Metadata::name).anyMatch(name::equals)).or(() -> own.stream()
        .filter(claim -> claim.path("metadata").path("annotations").path(ENTRY_ANNOTATION).equals(entry.path("name")))
        .map(Metadata::name).findFirst());
  }

  /** Returns the name of the claim, or empty while its template is missing. */
  private Optional<String> create(ObjectNode pod, JsonNode entry) {
    var namespace = Metadata.namespace(pod);
    var entryName = entry.path("name").asText();
    var templateName = entry.path("resourceClaimTemplateName").asText();
    var template = templates.get(new ObjectKey(namespace, templateName));
    if (template.isEmpty()) {
      warn(pod, entryName, "resource claim template \"" + templateName + "\" not found");
      return Optional.empty();
    }
    var name = claimName(pod, entryName);
    var claim = (ObjectNode) template.get().path("spec").deepCopy();
    var metadata = Metadata.of(claim).put("name", name).put("namespace", namespace);
    metadata.withObjectProperty("annotations").put(ENTRY_ANNOTATION, entryName);
    metadata.putArray("ownerReferences").add(OwnerReferences.controlledBy(pod));
    try {
      var known = client.find(ResourceTypes.RESOURCE_CLAIMS, new ObjectKey(namespace, name));
      if (known.isEmpty()) {
        client.create(ResourceTypes.RESOURCE_CLAIMS, namespace, claim);
      } else if (!OwnerReferences.controllerUid(known.get()).equals(Metadata.uid(pod))) {
        throw Refusals.alreadyExists("resource.k8s.io", "resourceclaims", name);
      }
      return Optional.of(name);
    } catch (Refusal refusal) {
      warn(pod, entryName, "create ResourceClaim " + name + ": " + refusal.text());
      throw refusal;
    }
  }

  /** The same on each attempt, so that neither a stale cache nor a lost response leads to a second claim. */
  private static String claimName(ObjectNode pod, String entry) {
    var prefix = Metadata.name(pod) + "-" + entry;
    var hash = UUID.nameUUIDFromBytes((Metadata.uid(pod) + entry).getBytes(UTF_8)).toString();
    return prefix.substring(0, Math.min(prefix.length(), PREFIX_LENGTH_MAX)).replaceFirst("[.-]+$", "") + "-"
        + hash.substring(0, SUFFIX_LENGTH);
  }

  private void warn(ObjectNode pod, String entry, String problem) {
    events.record(pod, EventType.WARNING, "FailedResourceClaimCreation", "PodResourceClaim " + entry + ": " + problem);
  }

  private void reserve(ObjectNode claim, ObjectNode pod) {
    var status = claim.path("status");
    if (status.has("allocation") && !PodClaims.isReserved(claim, pod) && !Metadata.isDeleting(claim)
        && status.path("reservedFor").size() < CONSUMERS_MAX) {
      var reserved = claim.deepCopy();
      reserved.withObjectProperty("status").withArrayProperty("reservedFor").addObject()
          .put("resource", "pods").put("name", Metadata.name(pod)).put("uid", Metadata.uid(pod));
      client.updateStatus(ResourceTypes.RESOURCE_CLAIMS, reserved);
    }
  }
}
