package dev.keelson.acceptance.history;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Clients of every kind that use a cluster until they are ended. */
public final class Load implements AutoCloseable {
  /** Changes nothing between clients and members. */
  public static final ClientInterceptor HONEST = new ClientInterceptor() {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      return next.newCall(method, options);
    }
  };

  private static final int OF_EACH_KIND = 4;
  private static final int LEASES = 6;

  /** A machine that has other things to do is no violation; this only ends a test that would never end. */
  private static final Duration LIMIT = Duration.ofMinutes(4);

  private static final Duration CALL_LIMIT = Duration.ofMinutes(1);

  private final Cluster cluster;
  private final Findings findings = new Findings();
  private final List<Writer> writers;
  private final List<RegisterClient> registerClients;
  private final List<LeaseClient> leaseClients;
  private final List<TreeClient> treeClients;
  private final List<Observer> observers;
  private final List<Worker> using = new ArrayList<>();
  private final List<Worker> observing = new ArrayList<>();
  private volatile boolean membersStart;

  /** @param between sees what goes to and fro, and may change it */
  public Load(Cluster cluster, RandomGenerator.SplittableGenerator random, ClientInterceptor between, Pace pace) {
    this.cluster = cluster;
    long start = revision();
    var registers = new Registers();
    writers = each(OF_EACH_KIND, i -> new Writer(new FailoverClient(cluster, i, between), i));
    registerClients = each(OF_EACH_KIND, i ->
        new RegisterClient(new FailoverClient(cluster, i, between), i, registers, findings, random.split()));
    leaseClients = each(LEASES, i ->
        new LeaseClient(new FailoverClient(cluster, i, between), i, findings, random.split()));
    treeClients = each(OF_EACH_KIND, i -> new TreeClient(cluster, i, random.split()));
    observers = cluster.members().stream().map(member -> new Observer(member, start, findings, between)).toList();
    writers.forEach(client -> use("writer", client::writeOne, pace));
    registerClients.forEach(client -> use("register", client::callOne, pace));
    leaseClients.forEach(client -> use("lease", client::callOne, pace));
    treeClients.forEach(client -> use("tree", client::callOne, pace));
    observers.forEach(observer -> observing.add(new Worker("observer", observer::look).start()));
  }

  private void use(String name, Runnable call, Pace pace) {
    using.add(new Worker(name, () -> pace.call(call, membersStart)).start());
  }

  private static <T> List<T> each(int count, IntFunction<T> make) {
    return IntStream.range(0, count).mapToObj(make).toList();
  }

  /** Clients that have a pace call less often meanwhile. */
  public void whileMembersStart(Runnable starts) {
    membersStart = true;
    starts.run();
    membersStart = false;
  }

  /** Every watch has seen what is up to here. */
  public long seenByAll() {
    return observers.stream().mapToLong(Observer::lastRevision).min().orElseThrow();
  }

  /**
   * Ends the clients; the observers go on until they have seen the last revision, which is returned. Writes whose
   * clients gave up may still come to pass after it.
   */
  public long end() {
    using.forEach(Worker::close);
    awaitEndOfLeases();
    long last = revision();
    for (int i = 0; i < observers.size(); i++) {
      var observer = observers.get(i);
      var worker = observing.get(i);
      Await.until("the watch on " + cluster.member(i).name() + " sees revision " + last, LIMIT,
          () -> "it saw " + observer.lastRevision() + "\n" + cluster.logs(),
          () -> worker.failure().isPresent() || observer.lastRevision() >= last || writeOneMore());
    }
    observing.forEach(Worker::close);
    for (var worker : List.of(using, observing).stream().flatMap(List::stream).toList()) {
      worker.failure().ifPresent(failure -> {
        throw new AssertionError("a client broke", failure);
      });
    }
    return last;
  }

  /** Whoever missed the last event sees by the next one how far others are. Always false. */
  private boolean writeOneMore() {
    try (var wire = Wire.to(cluster.member(0))) {
      wire.kv().put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("end")).build());
      return false;
    }
  }

  /** A lease that nobody renews ends, whenever that is, and takes its key with it. */
  private void awaitEndOfLeases() {
    var all = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(LeaseClient.PREFIX))
        .setRangeEnd(ByteString.copyFromUtf8("l0")).setKeysOnly(true).build();
    Await.until("all keys are gone with their leases", LIMIT, cluster::logs, () -> {
      try (var wire = Wire.to(cluster.member(0))) {
        return wire.kv().range(all).getKvsCount() == 0;
      }
    });
  }

  public int acknowledgedCount() {
    return writers.stream().mapToInt(writer -> writer.acknowledged().size()).sum();
  }

  /** The keys of writers, with their revisions. */
  public Map<String, Long> acknowledged() {
    var all = new TreeMap<String, Long>();
    writers.forEach(writer -> all.putAll(writer.acknowledged()));
    return all;
  }

  List<Observer> observers() {
    return observers;
  }

  List<TreeCall> treeCalls() {
    return treeClients.stream().flatMap(client -> client.calls().stream()).toList();
  }

  Findings findings() {
    return findings;
  }

  /** The calls of all clients on each register. */
  Map<Integer, List<Operation>> histories() {
    var all = new TreeMap<Integer, List<Operation>>();
    registerClients.forEach(client -> client.histories().forEach(
        (register, calls) -> all.computeIfAbsent(register, _ -> new ArrayList<>()).addAll(calls)));
    return all;
  }

  /** How much was done, in one line. */
  public String figures() {
    return "%d acknowledged writes, %d registers, %d leases, %d calls of v2".formatted(acknowledgedCount(),
        histories().size(), leaseClients.stream().mapToInt(client -> client.count()).sum(), treeCalls().size());
  }

  private long revision() {
    return answer(cluster.member(0), wire -> wire.kv()
        .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("r")).build()).getHeader().getRevision());
  }

  /** Sooner or later: on a busy machine another may come to lead at any time, and calls fail meanwhile. */
  static <T> T answer(Member member, Function<Wire, T> question) {
    var answer = new AtomicReference<Optional<T>>(Optional.empty());
    Await.until("an answer of " + member.name(), LIMIT, member::log, () -> {
      try (var wire = Wire.to(member, CALL_LIMIT)) {
        answer.set(Optional.of(question.apply(wire)));
        return true;
      }
    });
    return answer.get().orElseThrow();
  }

  @Override
  public void close() {
    using.forEach(Worker::close);
    observing.forEach(Worker::close);
    writers.forEach(Writer::close);
    registerClients.forEach(RegisterClient::close);
    leaseClients.forEach(LeaseClient::close);
    treeClients.forEach(TreeClient::close);
    observers.forEach(Observer::close);
  }
}
