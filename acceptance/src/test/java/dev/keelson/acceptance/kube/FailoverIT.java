package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.kube.PodHistory.Event;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members are killed in the middle of a rollout and of a job: first the one that runs the controllers, then the one
 * that leads the store. The work goes on elsewhere, nothing is done twice, and clients who watch miss nothing.
 *
 * <p>The store's leader takes over from the first, so the second has all three roles. Before each kill, the Leases are
 * extended to an hour: only a takeover before their expiry lets the work go on.
 */
@Tag("api")
final class FailoverIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int REPLICAS = 8;
  private static final int SURGE = 2;
  private static final int COMPLETIONS = 8;
  private static final String WEB = "/apis/apps/v1/namespaces/default/deployments";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";

  private static final List<String> LEASES = Stream.of("kube-controller-manager", "kube-scheduler")
      .map("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/"::concat).toList();

  private static final String DEPLOYMENT = """
      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":%d,
      "strategy":{"rollingUpdate":{"maxSurge":%d,"maxUnavailable":0}},
      "selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},
      "spec":{"terminationGracePeriodSeconds":1,"containers":[{"name":"c","image":"nginx:1"}]}}}}"""
      .formatted(REPLICAS, SURGE);

  @Test
  void work_goes_on_once_when_the_member_that_leads_it_is_killed() throws Exception {
    try (var trio = new ThreeServers(); var _ = HollowProcess.start(trio.kubeconfigs(), 4, "--start-delay=500ms")) {
      var ways = new ArrayList<RequestLoad>();
      for (var member : trio.members()) {
        ways.add(new RequestLoad(member));
      }
      var histories = histories(ways);
      try {
        ask(ways.getFirst(), "POST", WEB, "application/json", DEPLOYMENT);
        histories.getFirst().await("the first version runs", LIMIT, pods -> run("nginx:1", pods));

        var controllers = trio.holder("kube-controller-manager", trio.members().getFirst());
        killInTheMiddle(controllers, ways, histories.getFirst(), "nginx:2", "first");
        controllers.restart();
        killInTheMiddle(trio.storeLeader(), ways, histories.getFirst(), "nginx:3", "second");

        var events = agreed(histories);
        assertTrue(mostAtATime(events) <= REPLICAS + SURGE, () -> mostAtATime(events) + " pods at a time: " + events);
        var once = IntStream.range(0, COMPLETIONS).mapToObj(index -> index + " once").toList();
        assertEquals(once, completions("first", events));
        assertEquals(once, completions("second", events));
      } finally {
        histories.forEach(PodHistory::close);
      }
    }
  }

  /** One history from each member, of all pods there will be. */
  private static List<PodHistory> histories(List<RequestLoad> ways) throws IOException, InterruptedException {
    var list = ask(ways.getFirst(), "GET", "/api/v1/namespaces/default/pods", "", "");
    var histories = new ArrayList<PodHistory>();
    for (int i = 0; i < ways.size(); i++) {
      var order = new ArrayList<>(ways);
      Collections.rotate(order, -i);
      histories.add(new PodHistory(order, list.at("/metadata/resourceVersion").asText()));
    }
    return histories;
  }

  /** Begins a rollout and a job, kills a member when both are under way, and waits for the end of both. */
  private static void killInTheMiddle(ApiProcess victim, List<RequestLoad> ways, PodHistory history, String image,
      String job)
      throws IOException, InterruptedException {
    var way = ways.stream().filter(each -> each.server() != victim).findFirst().orElseThrow();
    ask(way, "POST", JOBS, "application/json", job(job));
    ask(way, "PATCH", WEB + "/web", "application/strategic-merge-patch+json", withImage(image));
    history.await("rollout and job have begun", LIMIT, pods -> pods.stream().anyMatch(pod -> image(pod).equals(image))
        && pods.stream().anyMatch(pod -> index(job, pod) >= 0));
    for (var lease : LEASES) {
      ask(way, "PATCH", lease, "application/merge-patch+json", "{\"spec\":{\"leaseDurationSeconds\":3600}}");
    }
    var killed = Instant.now();
    victim.kill();
    Await.until("a write succeeds", LIMIT, () -> way.server().log(), () -> way.ask("POST", MAPS, "application/json",
        "{\"metadata\":{\"generateName\":\"probe-\"}}").statusCode() < 300);
    System.out.printf("writes resumed %d ms after the %s kill%n", Duration.between(killed, Instant.now()).toMillis(),
        job);
    history.await(image + " has replaced what was before", LIMIT, pods -> run(image, pods));
    Await.until("the job is complete", LIMIT, () -> way.server().log(),
        () -> ask(way, "GET", JOBS + "/" + job, "", "").at("/status/succeeded").asInt() == COMPLETIONS);
    for (var lease : LEASES) {
      var found = ask(way, "GET", lease, "", "");
      var acquired = Instant.parse(found.at("/spec/acquireTime").asText());
      if (acquired.isAfter(killed)) {
        System.out.printf("%s was taken over %d ms after the %s kill%n", found.at("/metadata/name").asText(),
            Duration.between(killed, acquired).toMillis(), job);
      }
    }
  }

  private static String withImage(String image) {
    return "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"%s\"}]}}}}"
        .formatted(image);
  }

  private static String job(String name) {
    return """
        {"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"%s"},"spec":{"completions":%d,"parallelism":2,
        "completionMode":"Indexed","template":{"spec":{"restartPolicy":"Never",
        "containers":[{"name":"c","image":"busybox","command":["sleep","1"]}]}}}}""".formatted(name, COMPLETIONS);
  }

  private static JsonNode ask(RequestLoad way, String method, String path, String type, String body)
      throws IOException, InterruptedException {
    var answer = way.ask(method, path, type, body);
    assertTrue(answer.statusCode() < 300, () -> method + " " + path + ": " + answer.body());
    return JSON.readTree(answer.body());
  }

  /** As many as wanted are ready, and no others are there. */
  private static boolean run(String image, Collection<JsonNode> pods) {
    var web = pods.stream().filter(pod -> pod.at("/metadata/labels/app").asText().equals("web")).toList();
    return web.size() == REPLICAS && web.stream().allMatch(pod -> image(pod).equals(image)
        && pod.at("/status/containerStatuses/0/ready").asBoolean());
  }

  private static String image(JsonNode pod) {
    return pod.at("/spec/containers/0/image").asText();
  }

  /** Which index of the job it is for; -1 for none. */
  private static int index(String job, JsonNode pod) {
    return pod.at("/metadata/labels/job-name").asText().equals(job)
        ? pod.path("metadata").path("annotations").path("batch.kubernetes.io/job-completion-index").asInt(-1) : -1;
  }

  /** What all of them have heard; fails when one has missed something, or heard it twice. */
  private static List<Event> agreed(List<PodHistory> histories) {
    var first = histories.getFirst();
    Await.until("all have heard the same", LIMIT, () -> histories.stream().map(PodHistory::events).toList().toString(),
        () -> histories.stream().allMatch(each -> each.events().equals(first.events())));
    return first.events();
  }

  /** How many pods of the deployment there were that nobody had told to end. */
  private static int mostAtATime(List<Event> events) {
    var there = new HashSet<String>();
    int most = 0;
    for (var event : events) {
      boolean counts = event.pod().at("/metadata/labels/app").asText().equals("web")
          && !event.type().equals("DELETED") && !event.pod().path("metadata").has("deletionTimestamp");
      if (counts) {
        there.add(event.name());
      } else {
        there.remove(event.name());
      }
      most = Math.max(most, there.size());
    }
    return most;
  }

  /** How many pods ran to their end for each index. */
  private static List<String> completions(String job, List<Event> events) {
    var pods = new TreeMap<Integer, TreeSet<String>>();
    for (var event : events) {
      if (index(job, event.pod()) >= 0 && event.pod().at("/status/phase").asText().equals("Succeeded")) {
        pods.computeIfAbsent(index(job, event.pod()), _ -> new TreeSet<>()).add(event.name());
      }
    }
    return pods.entrySet().stream()
        .map(entry -> entry.getKey() + (entry.getValue().size() == 1 ? " once" : " by " + entry.getValue())).toList();
  }
}
