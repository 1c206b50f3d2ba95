package dev.keelson.api.etcd.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Threads;
import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.PeerTls;
import dev.keelson.raft.Replica;
import dev.keelson.raft.wire.PeerHttpClient;
import dev.keelson.store.Store;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of members for {@code keelson status}. Each member serves its report on the peer port, so any
 * server can collect all reports, even without a leader. Thread-safe.
 */
public final class MemberReports {
  private static final String STATUS_PATH = "/keelson/status";
  private static final String NEWEST_FORMAT = "newestFormat";
  private static final String DAMAGE = "damage";
  private static final String ASIDE = "steppedAside";
  /** Less than the 5 s that etcdctl waits. */
  private static final Duration FORMAT_QUERY_TIMEOUT = Duration.ofSeconds(4);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Executor THREADS = Threads.executor("member request");

  private final Optional<PeerTls> tls;
  private volatile @Nullable Source source;
  private final List<Consumer<ObjectNode>> extensions = new CopyOnWriteArrayList<>();
  private final Map<String, UnaryOperator<String>> handlers = new ConcurrentHashMap<>();

  private record Source(Store store, Replica replica, long quotaBytes) {}

  public MemberReports(Optional<PeerTls> tls) {
    this.tls = tls;
  }

  /** Starts reporting. It is separate from the constructor because the replica is created with {@link #pages}. */
  public void start(Store store, Replica replica, long quotaBytes) {
    source = new Source(store, replica, quotaBytes);
  }

  /** Lets a part of the surrounding program add fields to the report. Runs on a reader thread; must be quick. */
  public void extend(Consumer<ObjectNode> fields) {
    extensions.add(fields);
  }

  /**
   * Lets the surrounding program answer POST requests on the peer port. {@code handler} gets the path after {@code
   * prefix}, may block, and returns JSON.
   */
  public void serve(String prefix, UnaryOperator<String> handler) {
    handlers.put(prefix, handler);
  }

  /** Adds the report and the registered handlers to the other HTTP endpoints of the peer port. */
  public PeerHttpHandler pages(PeerHttpHandler others, Executor readers) {
    return (method, path) -> {
      for (var handler : handlers.entrySet()) {
        if (method.equals("POST") && path.startsWith(handler.getKey())) {
          var rest = path.substring(handler.getKey().length());
          return CompletableFuture.supplyAsync(() -> page(handler.getValue().apply(rest)), THREADS);
        }
      }
      return !method.equals("GET") || !path.equals(STATUS_PATH) ? others.handle(method, path)
          : CompletableFuture.supplyAsync(() -> page(ownReport().toString()), readers);
    };
  }

  private static PeerHttpHandler.Response page(String json) {
    return new PeerHttpHandler.Response("200 OK", Map.of("Content-Type", "application/json"), Bytes.utf8(json));
  }

  /** Returns the damage that this member has found in its store. */
  public Optional<String> damage() {
    return Optional.ofNullable(source).flatMap(known -> known.store.damage());
  }

  /** Whether the cluster has an alarm, as far as this member knows. */
  public boolean hasAlarm() {
    return !ownReport().path("alarms").isEmpty();
  }

  /** Whether the member of that report follows a leader, takes its entries, and has found no damage. */
  public static boolean isHealthy(ObjectNode report) {
    return !report.path("leader").asText().isEmpty() && !report.path(ASIDE).asBoolean() && !report.has(DAMAGE);
  }

  /** Returns this member's report. Ids are hexadecimal; a leader adds the last log index of each other member. */
  public ObjectNode ownReport() {
    var report = JSON.createObjectNode().put(NEWEST_FORMAT, DataFormat.NEWEST);
    var known = source;
    if (known == null) {
      return report;
    }
    var raft = known.replica.status();
    report.put("leader", raft.leaderId() == 0 ? "" : Long.toHexString(raft.leaderId())).put("term", raft.term())
        .put("commitIndex", raft.commitIndex()).put("appliedIndex", raft.appliedIndex())
        .put("dbSizeBytes", known.store.sizeBytes()).put("dbSizeInUseBytes", known.store.sizeInUseBytes())
        .put("quotaBytes", known.quotaBytes).put("format", known.store.format())
        .put("revision", known.store.revision()).put(ASIDE, known.replica.isAside());
    damage().ifPresent(cause -> report.put(DAMAGE, cause));
    var matched = report.putObject("matchIndexes");
    var alarms = report.putArray("alarms");
    try (var view = known.store.view()) {
      view.members().forEach(member -> known.replica.matchIndex(member.id())
          .ifPresent(index -> matched.put(Long.toHexString(member.id()), index)));
      view.alarms().forEach(alarm ->
          alarms.addObject().put("member", Long.toHexString(alarm.memberId())).put("type", alarm.kind().name()));
    }
    extensions.forEach(fields -> fields.accept(report));
    return report;
  }

  /** Another member's report; it has no fields if that member is of a release without reports. Blocks. */
  public ObjectNode fetchReport(LocalMember member, Duration timeout) throws IOException {
    return fetch(member.peerUrls(), timeout);
  }

  /** Returns the newest data format that another member reads; format 1 if it reports none. Blocks. */
  public int newestFormat(Member member) throws IOException {
    return fetch(member.peerUrls(), FORMAT_QUERY_TIMEOUT).path(NEWEST_FORMAT).asInt(DataFormat.FIRST);
  }

  /** Calls another member's {@linkplain #serve handler}. The result has no fields if there is none. Blocks. */
  public ObjectNode post(Member member, String path, Duration timeout) throws IOException {
    return body(PeerHttpClient.post(first(member.peerUrls()), path, tls, timeout));
  }

  private ObjectNode fetch(List<String> peerUrls, Duration timeout) throws IOException {
    return body(PeerHttpClient.get(first(peerUrls), STATUS_PATH, tls, timeout));
  }

  private static String first(List<String> peerUrls) throws IOException {
    if (peerUrls.isEmpty()) {
      throw new IOException("it has no peer URL");
    }
    return peerUrls.getFirst();
  }

  private static ObjectNode body(String rawResponse) throws IOException {
    var response = rawResponse.split("\r\n\r\n", 2);
    if (response.length < 2) {
      throw new IOException("the connection was closed");
    }
    return response[0].matches("(?s)HTTP/1\\.. 200 .*") && JSON.readTree(response[1]) instanceof ObjectNode report
        ? report : JSON.createObjectNode();
  }
}
