package dev.keelson.setup.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.status.MemberHealth;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.upgrade.EarlierServers;
import dev.keelson.orchestrator.operations.upgrade.OfferedPackage;
import dev.keelson.orchestrator.operations.upgrade.Upgrade;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import dev.keelson.orchestrator.operations.upgrade.UpgradeRequest;
import dev.keelson.orchestrator.operations.upgrade.UpgradeRoutes;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.setup.status.Installation;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends requests to whichever server responds, because they restart in turn. Only the command's thread uses it. */
final class UpgradeClient {
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
  /** A cluster's only server does not respond until it has started, or has rolled back. */
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(30);

  private final Servers servers;
  /** The servers' URLs, starting with the one that responded last. */
  private final List<String> urls;
  private final Consumer<String> out;

  private UpgradeClient(Servers servers, List<String> urls, Consumer<String> out) {
    this.servers = servers;
    this.urls = urls;
    this.out = out;
  }

  static UpgradeClient connect(Servers servers, Installation installation, boolean needsQuorum,
      List<OfferedPackage> packages, Consumer<String> out) throws IOException, InterruptedException {
    var result = servers.queryStatus(ServerView::hasQuorum);
    if (needsQuorum && result.view().filter(ServerView::hasQuorum).isEmpty()) {
      throw new UserError(result.view().map(ServerView::quorumProblem).orElseGet(
          () -> "no server responds (" + String.join("; ", result.failures()) + ")") + ": see \"keelson status\"");
    }
    // This happens when the command runs from an unpacked archive. None of these servers can plan an upgrade.
    var members = result.view().map(view -> MemberHealth.of(view, SystemTime.CLOCK.instant())).orElse(List.of());
    if (!members.isEmpty() && members.stream().allMatch(each -> each.version().equals(EarlierServers.LAST_RELEASE))) {
      throw EarlierServers.refusal(members.stream().map(each -> each.member().name()).toList(), packages);
    }
    var urls = new LinkedHashSet<>(List.of(Kubeconfig.read(installation.adminKubeconfig()).server()));
    result.view().ifPresent(view -> view.members().forEach(member -> member.apiUrl().ifPresent(urls::add)));
    urls.addAll(installation.knownServers());
    return new UpgradeClient(servers, new ArrayList<>(urls), out);
  }

  Optional<Upgrade> current() throws InterruptedException {
    return call(client -> client.read(UpgradeRoutes.PATH), REQUEST_TIMEOUT);
  }

  Upgrade send(UpgradeRequest request) throws InterruptedException {
    return call(client -> client.post(UpgradeRoutes.PATH, RecordJson.write(request)), REQUEST_TIMEOUT).orElseThrow();
  }

  Upgrade cancel() throws InterruptedException {
    return call(client -> client.post(UpgradeRoutes.CANCEL, RecordJson.write(Map.of())), REQUEST_TIMEOUT).orElseThrow();
  }

  void upload(Path source, OfferedPackage offered) throws IOException, InterruptedException {
    out.accept("Copying " + offered.name() + " to the servers");
    new FileClient(servers.transport(urls.getFirst())).upload(source, offered.file())
        .forEach(warning -> out.accept("Warning: " + warning));
  }

  /** Prints the progress and the result. Throws a UserError unless the upgrade succeeds. */
  void follow(Upgrade started) throws InterruptedException {
    if (started.phase() == Phase.RUNNING) {
      out.accept("The servers continue if this command ends; \"keelson upgrade\" follows them again.");
    }
    var plan = started;
    var shown = show(plan, List.of());
    var polls = Wait.forever().every(POLL).start();
    while (plan.phase() == Phase.RUNNING) {
      polls.awaitNext();
      plan = reload(started);
      shown = show(plan, shown);
    }
    UpgradeText.result(plan).forEach(out);
  }

  /** Prints the lines of progress that were not shown last time, and returns all of them. */
  private List<String> show(Upgrade plan, List<String> shown) {
    var lines = UpgradeText.progress(plan);
    lines.stream().filter(Predicate.not(shown::contains)).forEach(out);
    return lines;
  }

  private Upgrade reload(Upgrade started) throws InterruptedException {
    return call(client -> client.read(UpgradeRoutes.PATH), RESTART_TIMEOUT)
        .filter(next -> next.id().equals(started.id()))
        .orElseThrow(() -> new UserError("the " + started.title() + " was replaced: run \"keelson upgrade\" to see"
            + " the current one"));
  }

  /** All requests can be repeated. A server of an earlier release responds with 404. */
  private Optional<Upgrade> call(Function<RestClient, JsonNode> request, Duration limit) throws InterruptedException {
    long start = SystemTime.CLOCK.monotonicNanos();
    for (var attempts = Wait.forever().every(POLL).start(); ; attempts.awaitNext()) {
      try {
        return UpgradeRoutes.decode(request.apply(new RestClient(servers.transport(urls.getFirst()))));
      } catch (Refusal | Unreachable failed) {
        if (!isTransient(failed)) {
          throw failed;
        }
        switchServer(failed, attempts.failures() + 1, SystemTime.CLOCK.monotonicNanos() - start > limit.toNanos());
      }
    }
  }

  private static boolean isTransient(Exception failed) {
    return failed instanceof Unreachable
        || (failed instanceof Refusal refused && (refused.code() >= 500 || Set.of(404, 429).contains(refused.code())));
  }

  /** Gives up only when the time is over and every server has been tried. */
  private void switchServer(Exception failed, int failures, boolean isOverdue) {
    if (failures >= urls.size() && isOverdue) {
      throw new UserError("no server of this release responds (" + failed.getMessage() + "): see \"keelson"
          + " status\", and then run \"keelson upgrade\" to see whether an upgrade is running", failed);
    }
    if (failures == urls.size()) {
      out.accept("Waiting for a server to respond");
    }
    Collections.rotate(urls, -1);
  }
}
