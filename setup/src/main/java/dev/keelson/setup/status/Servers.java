package dev.keelson.setup.status;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Queries the servers of one cluster in parallel, so that one that hangs delays nothing. Only the command's thread
 * calls it; each query runs on its own virtual thread.
 */
public final class Servers implements AutoCloseable {
  /** The timeout of commands that change the cluster. A cold JVM on a busy machine needs seconds to connect. */
  public static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

  private final Kubeconfig credentials;
  private final Duration timeout;
  private final Map<String, HttpsTransport> transports = new LinkedHashMap<>();

  /**
   * The result of a query.
   *
   * @param view empty if no server has responded
   * @param failures the error of each server that has not responded, with its URL
   */
  public record QueryResult(Optional<ServerView> view, List<String> failures) {}

  private Servers(Kubeconfig credentials, Duration timeout) {
    this.timeout = timeout;
    this.credentials = credentials;
  }

  /** Uses the servers of these kubeconfigs, at least one, and further URLs with the credentials of the first. */
  public static Servers of(List<Path> kubeconfigs, Collection<String> urls, Duration timeout) throws IOException {
    var servers = new Servers(Kubeconfig.read(kubeconfigs.getFirst()), timeout);
    for (var file : kubeconfigs) {
      var config = Kubeconfig.read(file);
      servers.transports.computeIfAbsent(config.server(),
          _ -> HttpsTransport.withLongTimeouts(config, "keelson", timeout));
    }
    urls.forEach(servers::transport);
    return servers;
  }

  List<String> urls() {
    return List.copyOf(transports.keySet());
  }

  public Transport transport(String url) {
    return transports.computeIfAbsent(url,
        _ -> HttpsTransport.withLongTimeouts(new Kubeconfig(url, credentials.tls(), credentials.token()), "keelson",
            timeout));
  }

  public ApiClient client(String url) {
    return new RestClient(transport(url));
  }

  /** Adds the servers that a view names, for later queries. */
  public void addServersOf(ServerView view) {
    view.members().forEach(member -> member.apiUrl().ifPresent(this::transport));
  }

  /** Returns the first view that is {@code wanted}, or else one with a quorum, or else any. */
  public QueryResult queryStatus(Predicate<ServerView> wanted) throws InterruptedException {
    var done = new LinkedBlockingQueue<CompletableFuture<ServerView>>();
    for (var url : urls()) {
      var client = client(url);
      var query = start(url, () -> new ServerView(url, client.read(MemberRoutes.STATUS)));
      var _ = query.whenComplete((_, _) -> done.add(query));
    }
    var best = Optional.<ServerView>empty();
    var failures = new ArrayList<String>();
    var refusal = Optional.<Refusal>empty();
    for (int i = 0; i < transports.size() && best.filter(wanted).isEmpty(); i++) {
      try {
        var view = done.take().join();
        best = best.filter(known -> known.hasQuorum() && !wanted.test(view)).or(() -> Optional.of(view));
      } catch (CompletionException failed) {
        failures.add(failure(failed));
        if (failed.getCause() instanceof Unreachable unreachable && unreachable.getCause() instanceof Refusal refused
            && refused.code() < 500 && refused.code() != 429) {
          refusal = Optional.of(refused);
        }
      }
    }
    if (best.isEmpty() && refusal.isPresent()) {
      throw explain(refusal.get());
    }
    return new QueryResult(best, failures.stream().sorted().toList());
  }

  private static UserError explain(Refusal refusal) {
    return new UserError(refusal.code() == 404
        ? "the server does not report on its members; use the kubeconfig of a \"keelson server\" of this release"
        : "the server refuses this user (" + refusal.text() + "); use the administrator's kubeconfig of this cluster",
        refusal);
  }

  /** Runs a request with a time limit. {@link #failure} describes the reason if it fails. */
  <T> CompletableFuture<T> start(String url, Supplier<T> request) {
    return CompletableFuture.supplyAsync(request, work -> Threads.start("server-query", work))
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failed -> {
          var cause = failed instanceof CompletionException wrapped ? wrapped.getCause() : failed;
          throw switch (cause) {
            case TimeoutException _ ->
                new Unreachable(url + ": no response within " + timeout.toSeconds() + " s", failed);
            case Refusal refusal -> new Unreachable(url + ": " + refusal.text(), refusal);
            case null, default -> new CompletionException(cause);
          };
        });
  }

  /** Whether a {@link #failure} is a timeout, so that the server may still be running. */
  static boolean isTimeout(String failure) {
    return failure.contains("no response within") || failure.contains("timed out");
  }

  static String failure(CompletionException failed) {
    if (failed.getCause() instanceof Unreachable unreachable) {
      return String.valueOf(unreachable.getMessage());
    }
    throw failed;
  }

  @Override
  public void close() {
    transports.values().forEach(HttpsTransport::close);
  }
}
