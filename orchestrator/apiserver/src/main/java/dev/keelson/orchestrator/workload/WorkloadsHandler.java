package dev.keelson.orchestrator.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.user.User;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Counts the workloads of each kind that the user may list, and names those that are not ready. Thread-safe. */
public final class WorkloadsHandler {
  public static final String PATH = "/keelson/v1/workloads";
  /** The path at which the embedding program may serve only the diagnosis. */
  public static final String FINDINGS_PATH = "/keelson/v1/findings";
  private static final int LISTED_MAX = 50;
  private static final int TEXT_MAX = 500;

  private final Caches caches;
  private final Access access;
  private final InstantSource clock;
  /** An entry is one version of an object, so each is parsed once, and forgotten when the cache drops it. */
  private final Map<Entry, Optional<Finding>> findingCache = Collections.synchronizedMap(new WeakHashMap<>());
  private volatile Optional<BiFunction<User, String, ObjectNode>> diagnosis = Optional.empty();

  @FunctionalInterface
  public interface Caches {
    /** Returns the objects of a namespace, or of all if it is empty. Empty for a resource that is not served. */
    Optional<List<Entry>> entries(String group, String plural, String namespace);
  }

  /** An object's symptom. {@code owner} is the UID of a pod's controller, or else of the object itself. */
  private record Finding(String namespace, String name, String owner, Symptom symptom) {}

  public WorkloadsHandler(Caches caches, Access access, InstantSource clock) {
    this.caches = caches;
    this.access = access;
    this.clock = clock;
  }

  /** Adds the diagnosis of the namespace to each response. The function must neither throw nor block for long. */
  public void diagnoseWith(BiFunction<User, String, ObjectNode> function) {
    diagnosis = Optional.of(function);
  }

  public void handle(ApiCall call) {
    var namespace = call.query().text("namespace");
    if (namespace.contains("/")) {
      throw Refusals.badRequest("the parameter \"namespace\" must be the name of a namespace, or empty for all");
    }
    var response = JsonNodeFactory.instance.objectNode();
    var kinds = response.putArray("kinds");
    for (var workload : Workload.values()) {
      if (access.allows(Attributes.ofResource(call.user(), "list", workload.group, workload.plural, namespace, ""))) {
        caches.entries(workload.group, workload.plural, namespace)
            .ifPresent(entries -> kinds.add(summary(workload, entries, clock.instant())));
      }
    }
    diagnosis.ifPresent(function -> response.set("diagnosis", function.apply(call.user(), namespace)));
    call.replyBytes(200, "application/json", response.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Pods of one controller that have the same reason are listed once, with their number. Failures come first. */
  private ObjectNode summary(Workload workload, List<Entry> entries, Instant now) {
    var findings = entries.stream().flatMap(entry -> finding(workload, entry).stream())
        .filter(finding -> now.isBefore(finding.symptom().expiresAt()))
        .sorted(Comparator.comparing(finding -> !isFailing(finding, now))).toList();
    var groups = findings.stream().collect(Collectors.groupingBy(
        finding -> List.of(finding.owner(), finding.symptom().reason(), isFailing(finding, now)),
        LinkedHashMap::new, Collectors.toList()));
    var summary = JsonNodeFactory.instance.objectNode().put("group", workload.group).put("resource", workload.plural)
        .put("kind", workload.kind).put("total", entries.size()).put("notReady", findings.size())
        .put("failing", findings.stream().filter(finding -> isFailing(finding, now)).count());
    var objects = summary.putArray("objects");
    groups.values().stream().limit(LISTED_MAX).forEach(group -> {
      var first = group.getFirst();
      objects.addObject().put("namespace", first.namespace()).put("name", first.name()).put("count", group.size())
          .put("failing", isFailing(first, now)).put("reason", truncate(first.symptom().reason()))
          .put("message", truncate(first.symptom().message()));
    });
    return summary;
  }

  private static boolean isFailing(Finding finding, Instant now) {
    return !now.isBefore(finding.symptom().failsAt());
  }

  private Optional<Finding> finding(Workload workload, Entry entry) {
    var finding = findingCache.get(entry);
    if (finding == null) { // Not computeIfAbsent, which would parse under the lock.
      var object = entry.tree();
      var metadata = ApiObject.of(object).metadata();
      finding = workload.diagnose(object).map(symptom ->
          new Finding(metadata.namespace(), entry.name(), owner(workload, metadata), symptom));
      findingCache.put(entry, finding);
    }
    return finding;
  }

  private static String owner(Workload workload, ObjectMeta metadata) {
    return metadata.ownerReferences().stream()
        .filter(owner -> workload == Workload.POD && owner.controller().orElse(false))
        .findFirst().map(OwnerReference::uid).orElse(metadata.uid());
  }

  /** Truncates a text that may contain long parts of an object. */
  public static String truncate(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, text.offsetByCodePoints(TEXT_MAX, -1)) + "…";
  }
}
