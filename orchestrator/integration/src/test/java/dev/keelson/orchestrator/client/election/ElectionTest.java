package dev.keelson.orchestrator.client.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.local.StoreFence;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ElectionTest {
  private static final ObjectKey KEY = new ObjectKey("kube-system", "work");
  private static final ElectionTimes QUICK =
      new ElectionTimes(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofMillis(50));

  private final BlockingQueue<String> news = new LinkedBlockingQueue<>();

  /** A lease must not end because the machine is slow, so time passes by the clock's readings: renewals need some. */
  private final AtomicLong millis = new AtomicLong();

  @TempDir
  private Path directory;

  @Test
  void one_leads_renews_and_is_followed_when_it_leaves_or_is_driven_out() throws Exception {
    try (var api = LiveApi.start(directory)) {
      var first = stand(api, "first");
      assertEquals("first leads", next());
      try (var _ = stand(api, "second")) {
        awaitRenewals(api.admin(), 2);
        assertTrue(news.isEmpty(), "the first still leads");
        first.close();
        assertEquals("first rests", next());
        assertEquals("second leads", next());

        api.admin().patch(ResourceTypes.LEASES, KEY, Patch.merge(Yaml.object("""
            spec: {holderIdentity: usurper, leaseDurationSeconds: 1}
            """)));
        assertEquals("second rests", next());
        var _ = millis.addAndGet(2_000);
        assertEquals("second leads", next(), "the usurper does not renew");
      }
    }
  }

  @Test
  void a_leader_that_cannot_work_gives_the_lease_to_another() throws Exception {
    var fit = new AtomicBoolean(true);
    // The clock stands still, so the lease never expires.
    try (var api = LiveApi.start(directory);
        var _ = Election.start(api.admin(), usual("first"), () -> Instant.EPOCH, () -> work("first"), fit::get)) {
      assertEquals("first leads", next());
      try (var _ = Election.start(api.admin(), usual("second"), () -> Instant.EPOCH, () -> work("second"))) {
        fit.set(false);
        assertEquals("first rests", next());
        // On a slow machine the first may try once more before the second looks.
        for (var line = next(); !line.equals("second leads"); line = next()) {
          assertTrue(line.startsWith("first "), line);
        }
      }
    }
  }

  /** As on a server whose disk stalls: the others have the write, and take the lease before it gets the response. */
  @Test
  void a_late_response_does_not_count_as_a_renewal() throws Exception {
    var stalls = new AtomicBoolean();
    var usurped = new AtomicBoolean();
    try (var api = LiveApi.start(directory)) {
      InvocationHandler stalling = (_, method, arguments) -> {
        var response = call(api.admin(), method, arguments);
        if (method.getName().equals("update") && stalls.getAndSet(false)) {
          api.admin().patch(ResourceTypes.LEASES, KEY, Patch.merge(Yaml.object("spec: {holderIdentity: usurper}")));
          usurped.set(true);
          var _ = millis.addAndGet(QUICK.lease().toMillis());
        }
        return response;
      };
      var client =
          (ApiClient) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ApiClient.class}, stalling);
      try (var _ = Election.start(client, usual("first"), () -> Instant.ofEpochMilli(millis.get()), () -> work("first"),
          () -> !usurped.get() || news.add("first acts as the leader"))) {
        assertEquals("first leads", next());
        stalls.set(true);
        assertEquals("first rests", next());
      }
    }
  }

  private static Object call(ApiClient client, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(client, arguments);
    } catch (InvocationTargetException refused) {
      throw refused.getCause();
    }
  }

  @Test
  void the_lease_of_a_lost_server_is_taken_before_it_expires_and_its_holder_stands_by() throws Exception {
    var a = new FakeServers("a");
    var b = new FakeServers("b");
    try (var api = LiveApi.start(directory); var _ = standOn(api, a)) {
      assertEquals("a leads", next());
      try (var _ = standOn(api, b)) {
        b.report("a", ServerHealth.State.DOWN);
        assertEquals(Set.of("a rests", "b leads"), Set.copyOf(List.of(next(), next())));
        b.report("a", ServerHealth.State.NOT_LOST);
        a.report("b", ServerHealth.State.DOWN);
        assertEquals(Set.of("b rests", "a leads"), Set.copyOf(List.of(next(), next())));
      }
    }
  }

  @Test
  void a_restarted_server_does_not_wait_for_its_own_lease() throws Exception {
    try (var api = LiveApi.start(directory)) {
      api.admin().create(ResourceTypes.LEASES, KEY.namespace(), lease("a/killed", "killed"));
      try (var _ = standOn(api, new FakeServers("a"))) {
        assertEquals("a leads", next());
      }
    }
  }

  @Test
  void only_a_holder_that_agreed_loses_its_lease_early_and_a_hung_one_only_with_a_fence_and_not_again_soon() {
    var servers = new FakeServers("b");
    var fenced = Takeover.fenced(servers, new StoreFence(new MemoryStore(true), "work", "b"));
    var agreed = lease("a/first", "first");
    assertFalse(fenced.mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH));

    servers.report("a", ServerHealth.State.HUNG);
    assertTrue(fenced.mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH));
    assertFalse(Takeover.whenDown(servers).mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH));
    fenced.recordHandover(Instant.EPOCH);
    assertFalse(fenced.mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH.plusSeconds(60)));
    assertTrue(fenced.mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH.plusSeconds(3_600)));

    servers.report("a", ServerHealth.State.DOWN);
    assertTrue(fenced.mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH));
    assertFalse(fenced.mayTakeEarly(Lease.of(lease("a/first", "client-go")), "client-go", Instant.EPOCH),
        "a former holder's");
    assertFalse(Takeover.onExpiry().mayTakeEarly(Lease.of(agreed), "first", Instant.EPOCH));
  }

  @Test
  void a_server_renews_less_often_only_while_it_is_alone() {
    var servers = new FakeServers("b");
    var takeover = Takeover.fenced(servers, new StoreFence(new MemoryStore(true), "work", "b"));
    assertEquals(Duration.ofSeconds(20), takeover.times(ElectionTimes.DEFAULT).renewal());
    assertEquals(ElectionTimes.DEFAULT, Takeover.whenDown(servers).times(ElectionTimes.DEFAULT));
    servers.report("a", ServerHealth.State.NOT_LOST);
    assertEquals(ElectionTimes.DEFAULT, takeover.times(ElectionTimes.DEFAULT));
  }

  @Test
  void while_the_store_is_full_the_holder_goes_on_or_the_stores_leader_stands_in() {
    var servers = new FakeServers("b");
    var takeover = Takeover.whenDown(servers);
    var held = Lease.of(lease("a/first", "first"));
    assertTrue(takeover.leadsWhileStoreIsFull(held, "first", "first", Instant.EPOCH));
    assertFalse(takeover.leadsWhileStoreIsFull(held, "first", "second", Instant.EPOCH));
    assertFalse(takeover.leadsWhileStoreIsFull(Lease.empty(), "", "second", Instant.EPOCH));
    servers.report("a", ServerHealth.State.DOWN);
    assertTrue(takeover.leadsWhileStoreIsFull(held, "first", "second", Instant.EPOCH));
    assertTrue(takeover.leadsWhileStoreIsFull(Lease.empty(), "", "second", Instant.EPOCH));
    assertFalse(Takeover.fenced(servers, new StoreFence(new MemoryStore(true), "work", "b"))
        .leadsWhileStoreIsFull(held, "first", "first", Instant.EPOCH));
  }

  @Test
  void a_candidate_leads_a_full_store_without_writing_the_lease() throws Exception {
    try (var api = LiveApi.start(directory)) {
      var full = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
          (_, method, arguments) -> {
            if (method.getName().equals("create")) {
              throw new Refusal(Reason.UNKNOWN, "etcdserver: mvcc: database space exceeded", Details.NONE);
            }
            try {
              return method.invoke(api.admin(), arguments);
            } catch (InvocationTargetException failed) {
              throw failed.getCause();
            }
          });
      var servers = new FakeServers("b");
      servers.report("a", ServerHealth.State.NOT_LOST);
      var candidate = new Candidate(KEY, "b", QUICK, Takeover.whenDown(servers));
      try (var _ = Election.start(full, candidate, () -> Instant.EPOCH, () -> work("b"))) {
        assertEquals("b leads", next());
        assertTrue(api.admin().find(Lease.TYPE, KEY).isEmpty());
      }
    }
  }

  @Test
  void a_server_that_is_about_to_step_aside_gives_its_lease_back() throws Exception {
    var servers = new FakeServers("a");
    var first = new Candidate(KEY, "a", QUICK, Takeover.whenDown(servers));
    var second = new Candidate(KEY, "b", QUICK, Takeover.onExpiry());
    try (var api = LiveApi.start(directory);
        var _ = Election.start(api.admin(), first, () -> Instant.EPOCH, () -> work("a"))) {
      assertEquals("a leads", next());
      try (var _ = Election.start(api.admin(), second, () -> Instant.EPOCH, () -> work("b"))) {
        servers.report("a", ServerHealth.State.DOWN);
        assertEquals(List.of("a rests", "b leads"), List.of(next(), next()));
      }
    }
  }

  private static ObjectNode lease(String annotation, String holder) {
    return Yaml.object("""
        metadata: {name: work, annotations: {keelson.dev/holder-server: %s}}
        spec: {holderIdentity: %s, leaseDurationSeconds: 15}
        """.formatted(annotation, holder));
  }

  /** The clock stands still, so the lease never expires. */
  private Election standOn(LiveApi api, ServerHealth servers) {
    return Election.start(api.admin(), new Candidate(KEY, servers.self(), QUICK, Takeover.whenDown(servers)),
        () -> Instant.EPOCH, () -> work(servers.self()));
  }

  private record FakeServers(String self, Map<String, State> states, List<Runnable> listeners) implements ServerHealth {
    FakeServers(String self) {
      this(self, new ConcurrentHashMap<>(), new CopyOnWriteArrayList<>());
    }

    void report(String server, State state) {
      states.put(server, state);
      listeners.forEach(Runnable::run);
    }

    @Override
    public boolean isAlone() {
      return states.isEmpty();
    }

    @Override
    public boolean leadsStore() {
      return !states.isEmpty();
    }

    @Override
    public boolean isLeaving() {
      return stateOf(self) == State.DOWN;
    }

    @Override
    public State stateOf(String server) {
      return states.getOrDefault(server, State.NOT_LOST);
    }

    @Override
    public Runnable listen(Runnable changed) {
      listeners.add(changed);
      return () -> listeners.remove(changed);
    }
  }

  private Election stand(LiveApi api, String name) {
    return Election.start(api.admin(), usual(name), () -> Instant.ofEpochMilli(millis.incrementAndGet()),
        () -> work(name));
  }

  private static Candidate usual(String name) {
    return new Candidate(KEY, name, QUICK, Takeover.onExpiry());
  }

  private AutoCloseable work(String name) {
    news.add(name + " leads");
    return () -> news.add(name + " rests");
  }

  private String next() throws InterruptedException {
    return String.valueOf(news.poll(30, TimeUnit.SECONDS));
  }

  /** Sees the lease in so many versions. */
  private static void awaitRenewals(ApiClient client, int count) {
    var version = client.list(ResourceTypes.LEASES, Selection.ALL).resourceVersion();
    try (var changes = client.watch(ResourceTypes.LEASES, Selection.ALL, version)) {
      for (int seen = 0; seen < count; seen++) {
        changes.next();
      }
    }
  }
}
