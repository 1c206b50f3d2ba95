package dev.keelson.orchestrator.controller.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodResourceClaim;
import dev.keelson.orchestrator.types.core.v1.PodResourceClaimStatus;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimConsumerReference;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Creates the claims of a pod from their templates, and reserves claims for pods that bypass the scheduler. Runs on
 * ControlLoop workers.
 */
public final class ResourceClaimController implements Controller {
  private static final String ENTRY_ANNOTATION = "resource.kubernetes.io/pod-claim-name";
  private static final int CONSUMERS_MAX = 256;
  /** With its suffix, a generated name fits into the value of a label. */
  private static final int PREFIX_LENGTH_MAX = 54;
  private static final int SUFFIX_LENGTH = 8;

  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<Pod> pods;
  private final Lister<ResourceClaim> claims;
  private final Lister<ResourceClaimTemplate> templates;

  public ResourceClaimController(ControllerContext context) {
    client = context.client();
    events = context.events();
    pods = context.informers().of(Pod.TYPE);
    claims = context.informers().of(ResourceClaim.TYPE);
    templates = context.informers().of(ResourceClaimTemplate.TYPE);
  }

  @Override
  public String name() {
    return "resourceclaim";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, (_, after) -> after.filter(PodClaims::hasClaims).map(ObjectKey::of)
        .ifPresent(sources::enqueue));
    sources.on(ResourceClaimTemplate.TYPE, template -> users(template, PodResourceClaim::resourceClaimTemplateName));
    sources.on(ResourceClaim.TYPE, claim -> OwnerReferences.controllerName(claim, Pod.TYPE)
        .filter(_ -> claim.metadata().annotations().containsKey(ENTRY_ANNOTATION))
        .map(owner -> Stream.of(new ObjectKey(claim.namespace(), owner)))
        .orElseGet(() -> users(claim, PodResourceClaim::resourceClaimName)));
  }

  private Stream<ObjectKey> users(ApiObject object, Function<PodResourceClaim, Optional<String>> reference) {
    return pods.inNamespace(object.namespace()).stream()
        .filter(pod -> pod.spec().resourceClaims().stream()
            .anyMatch(entry -> reference.apply(entry).orElse("").equals(object.name())))
        .map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    pods.get(key).filter(Pods::isActive).ifPresent(pod -> {
      generate(pod);
      if (!pod.spec().nodeName().isEmpty()) {
        PodClaims.names(pod).values().forEach(name ->
            claims.get(new ObjectKey(key.namespace(), name)).ifPresent(claim -> reserve(claim, pod)));
      }
    });
    return Outcome.SETTLED;
  }

  private void generate(Pod pod) {
    var patch = Pod.empty();
    patch.editMetadata().setUid(pod.uid());
    var statuses = patch.editStatus().editResourceClaimStatuses();
    for (var entry : pod.spec().resourceClaims().stream().filter(PodClaims::isGenerated).toList()) {
      var recorded = PodClaims.status(pod, entry).map(status -> status.resourceClaimName().orElse(""));
      if (!recorded.equals(Optional.of(""))) {
        existing(pod, entry, recorded).or(() -> create(pod, entry)).filter(name -> !recorded.equals(Optional.of(name)))
            .ifPresent(name ->
                statuses.add(PodResourceClaimStatus.empty().setName(entry.name()).setResourceClaimName(name)));
      }
    }
    if (!statuses.isEmpty()) {
      client.patch(Pod.TYPE, ObjectKey.of(pod), Patch.strategic(patch).status());
    }
  }

  private Optional<String> existing(Pod pod, PodResourceClaim entry, Optional<String> recorded) {
    var own = claims.controlledBy(pod.uid()).stream()
        .filter(claim -> claim.namespace().equals(pod.namespace())).toList();
    return recorded.filter(name -> own.stream().map(ResourceClaim::name).anyMatch(name::equals)).or(() -> own.stream()
        .filter(claim -> claim.annotation(ENTRY_ANNOTATION).equals(entry.name()))
        .map(ResourceClaim::name).findFirst());
  }

  /** Returns the name of the claim, or empty while its template is missing. */
  private Optional<String> create(Pod pod, PodResourceClaim entry) {
    var namespace = pod.namespace();
    var entryName = entry.name();
    var templateName = entry.resourceClaimTemplateName().orElse("");
    var template = templates.get(new ObjectKey(namespace, templateName));
    if (template.isEmpty()) {
      warn(pod, entryName, "resource claim template \"" + templateName + "\" not found");
      return Optional.empty();
    }
    var name = claimName(pod, entryName);
    var from = template.get().spec().copy();
    var claim = ResourceClaim.empty().setMetadata(from.metadata()).setSpec(from.spec());
    var metadata = claim.editMetadata().setName(name).setNamespace(namespace);
    metadata.editAnnotations().put(ENTRY_ANNOTATION, entryName);
    metadata.setOwnerReferences(List.of(OwnerReferences.controlledBy(pod)));
    try {
      var known = client.find(ResourceClaim.TYPE, new ObjectKey(namespace, name));
      if (known.isEmpty()) {
        client.create(ResourceClaim.TYPE, namespace, claim);
      } else if (!OwnerReferences.controllerUid(known.get()).equals(pod.uid())) {
        throw Refusals.alreadyExists("resource.k8s.io", "resourceclaims", name);
      }
      return Optional.of(name);
    } catch (Refusal refusal) {
      warn(pod, entryName, "create ResourceClaim " + name + ": " + refusal.text());
      throw refusal;
    }
  }

  /** Returns a deterministic name, so that neither a stale cache nor a lost response leads to a second claim. */
  private static String claimName(Pod pod, String entry) {
    var prefix = pod.name() + "-" + entry;
    var hash = UUID.nameUUIDFromBytes((pod.uid() + entry).getBytes(UTF_8)).toString();
    return prefix.substring(0, Math.min(prefix.length(), PREFIX_LENGTH_MAX)).replaceFirst("[.-]+$", "") + "-"
        + hash.substring(0, SUFFIX_LENGTH);
  }

  private void warn(Pod pod, String entry, String problem) {
    events.record(pod, EventType.WARNING, "FailedResourceClaimCreation", "PodResourceClaim " + entry + ": " + problem);
  }

  private void reserve(ResourceClaim claim, Pod pod) {
    var status = claim.status();
    if (status.hasAllocation() && !PodClaims.isReserved(claim, pod) && !claim.isDeleting()
        && status.reservedFor().size() < CONSUMERS_MAX) {
      var reserved = claim.copy();
      reserved.editStatus().editReservedFor().add(ResourceClaimConsumerReference.empty()
          .setResource("pods").setName(pod.name()).setUid(pod.uid()));
      client.updateStatus(ResourceClaim.TYPE, reserved);
    }
  }
}
