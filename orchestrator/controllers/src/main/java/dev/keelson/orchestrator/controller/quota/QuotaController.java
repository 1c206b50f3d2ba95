package dev.keelson.orchestrator.controller.quota;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.Resizing;
import dev.keelson.orchestrator.quota.DeviceClaimLookup;
import dev.keelson.orchestrator.quota.QuotaUsage;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.volume.AttributesClasses;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Updates the status of resource quotas: their limits and the current usage. Runs on ControlLoop workers.
 *
 * <p>A new object increases the usage first, and appears in the watch later. So a count may miss an object that is
 * already included, and writing that count could allow exceeding the quota. Therefore usage is only reduced if it was
 * already there at a previous count, at least {@link #RECOUNT_DELAY} ago.
 */
public final class QuotaController implements Controller {
  /** kube-controller-manager's --resource-quota-sync-period. */
  private static final Duration RECOUNT_PERIOD = Duration.ofMinutes(5);

  /** The delay before a recount. Changes come in bursts, and new objects may not be in the cache yet. */
  private static final Duration RECOUNT_DELAY = Duration.ofMillis(500);

  /** The usage that a count wrote to a quota's status, and when. */
  private record LastCount(Amounts used, Instant at) {}

  private static final LastCount NEVER = new LastCount(Amounts.NONE, Instant.MIN);

  private final ApiClient client;
  private final InstantSource clock;
  private final Informers informers;
  private final Lister<ResourceQuota> quotas;
  private final Lister<Pod> pods;
  private final CountedObjects countables;
  private final Map<ObjectKey, LastCount> lastCounts = new ConcurrentHashMap<>();

  public QuotaController(ControllerContext context) {
    this.client = context.client();
    this.clock = context.clock();
    this.informers = context.informers();
    this.quotas = informers.of(ResourceQuota.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.countables = new CountedObjects(client, context.informers());
  }

  @Override
  public String name() {
    return "resourcequota";
  }

  @Override
  public void watch(Sources sources) {
    // A change of the status alone is usage of an object that may not be in the cache yet.
    sources.on(ResourceQuota.TYPE, (before, after) -> {
      if (!before.map(ResourceQuota::spec).equals(after.map(ResourceQuota::spec))) {
        after.or(() -> before).map(ObjectKey::of).ifPresent(sources::enqueue);
      }
    });
    countables.subscribe(type -> watchType(sources, type), type -> {
      watchType(sources, type);
      Runnable recount = () -> quotas.all().forEach(quota -> sources.enqueueAfter(ObjectKey.of(quota), RECOUNT_DELAY));
      if (type.toString().equals(ResourceClaim.TYPE.toString())) {
        sources.on(DeviceClass.TYPE, (_, _) -> recount.run());
      }
      // There are no events for objects that were deleted before their kind was watched.
      var _ = informers.synced().thenRun(recount);
    });
    sources.every(RECOUNT_PERIOD, () -> quotas.all().stream().map(ObjectKey::of));
  }

  private void watchType(Sources sources, ResourceType type) {
    sources.on(type, (before, after) -> {
      var affected = before.or(() -> after).map(object -> quotas.inNamespace(ApiObject.of(object).namespace()))
          .orElse(List.of());
      if (!affected.isEmpty() && affectsUsage(before, after)) {
        affected.forEach(quota -> sources.enqueueAfter(ObjectKey.of(quota), RECOUNT_DELAY));
      }
    });
  }

  /**
   * Whether the change affects the quota: objects that were created or deleted, pods that ended or completed a
   * resize, and everything that may request more.
   */
  private static boolean affectsUsage(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    if (before.isEmpty() || after.isEmpty()) {
      return true;
    }
    // Any kind is viewed as a pod here: the whole spec is compared, and claims have allocatedResources too.
    var oldPod = Pod.of(before.get());
    var newPod = Pod.of(after.get());
    return PodPhases.isTerminal(oldPod) != PodPhases.isTerminal(newPod)
        || oldPod.isDeleting() != newPod.isDeleting()
        || !oldPod.spec().equals(newPod.spec())
        || !oldPod.status().allocatedResources().json().equals(newPod.status().allocatedResources().json())
        || !AttributesClasses.referenced(PersistentVolumeClaim.of(before.get()))
            .equals(AttributesClasses.referenced(PersistentVolumeClaim.of(after.get())))
        || !extendedClaim(oldPod).equals(extendedClaim(newPod))
        || !Resizing.effectiveSpec(oldPod).equals(Resizing.effectiveSpec(newPod));
  }

  private static String extendedClaim(Pod pod) {
    return pod.status().extendedResourceClaimStatus().resourceClaimName();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var quota = quotas.get(key).filter(each -> !each.isDeleting());
    if (quota.isEmpty()) {
      lastCounts.remove(key);
      return Outcome.SETTLED;
    }
    return count(key, quota.get());
  }

  private Outcome count(ObjectKey key, ResourceQuota quota) {
    var now = clock.instant();
    var earlier = lastCounts.getOrDefault(key, NEVER);
    boolean isRecent = now.isBefore(earlier.at().plus(RECOUNT_DELAY));
    var cachedUse = isRecent ? Amounts.NONE : earlier.used();
    var counted = QuotaUsage.of(quota, qualified -> countables.in(key.namespace(), qualified), devices(), now);
    var charged = Amounts.of(quota.status().used()).only(counted.names());
    var missing = charged.excess(cachedUse).min(charged.excess(counted))
        .filter(entry -> entry.getValue().amount().signum() > 0);
    var used = counted.plus(missing);
    writeStatus(quota, used);
    if (!isRecent) {
      lastCounts.put(key, new LastCount(used, now));
    }
    return missing.isEmpty()
        ? QuotaUsage.nextExpiry(pods.inNamespace(key.namespace()), now)
            .map(end -> Outcome.checkAgainAfter(Duration.between(now, end))).orElse(Outcome.SETTLED)
        : Outcome.checkAgainAfter(RECOUNT_DELAY);
  }

  private DeviceClaimLookup devices() {
    return new DeviceClaimLookup(new DeviceClasses()::find,
        claim -> DeviceClaimLookup.owner(claim, name -> pods.get(new ObjectKey(claim.namespace(), name)))
            .filter(pod -> extendedClaim(pod).equals(claim.name())));
  }

  /**
   * Lists the classes at most once for a count. Their cache may not be complete yet, and this controller's role allows
   * no {@code get}.
   */
  private final class DeviceClasses {
    private @Nullable List<DeviceClass> listed;

    Optional<DeviceClass> find(String name) {
      if (listed == null) {
        listed = client.list(DeviceClass.TYPE, Selection.ALL);
      }
      return listed.stream().filter(each -> each.name().equals(name)).findFirst();
    }
  }

  private void writeStatus(ResourceQuota quota, Amounts used) {
    var desired = quota.copy();
    desired.editStatus().setHard(quota.spec().hard()).setUsed(used.byName());
    if (!desired.equals(quota)) {
      client.updateStatus(ResourceQuota.TYPE, desired);
    }
  }
}
