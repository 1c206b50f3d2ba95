package dev.keelson.orchestrator.operations.diagnosis;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.program.controllers.LocalAccounts;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.user.User;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A server on which no scheduler runs, as on one that does not lead. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class WhyRoutesTest {
  private static final String POD = WhyRoutes.POD + "?namespace=default&name=";
  private static final String SERVICE = WhyRoutes.SERVICE + "?namespace=default&name=web";

  private final Semaphore slowReads = new Semaphore(0);
  private final CountDownLatch released = new CountDownLatch(1);
  private final LiveApi api;
  private final AutoCloseable routes;

  WhyRoutesTest(@TempDir Path directory) {
    api = LiveApi.start(directory, slowStore(), Clock.systemUTC(), new SecureRandom());
    var informers = new InformerPool(new LocalAccounts(api.server()).program(), new SplittableRandom(1));
    routes = WhyRoutes.addTo(api.server(), informers, SchedulerConfiguration.defaults(), ClusterNetwork.DEFAULT);
    api.admin().create(ResourceTypes.NODES, "",
        Yaml.object("{metadata: {name: secret-node}, status: {allocatable: {cpu: '2', pods: '9'}}}"));
    api.admin().patch(ResourceTypes.NODES, ObjectKey.of("secret-node"),
        Patch.merge(Yaml.node("{spec: {taints: null}}")));
    api.admin().create(ResourceTypes.SERVICES, "default",
        Yaml.object("{metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}"));
    pod("bound", "500m", "nodeName: secret-node");
    api.admin().create(PersistentVolumeClaim.TYPE, "default", PersistentVolumeClaim.of(Yaml.object("""
        {metadata: {name: data},
         spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""")));
    pod("stateful", "1", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
    pod("big", "2", "");
    pod("gated", "1", "schedulingGates: [{name: quota}]");
    pod("foreign", "1", "schedulerName: other");
  }

  /** Reads of objects with the name "slow" wait until they are released. */
  private ObjectStore slowStore() {
    var store = new MemoryStore(true);
    return (ObjectStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ObjectStore.class},
        (_, method, arguments) -> {
          if (method.getName().equals("get") && arguments[0].toString().endsWith("/slow")) {
            slowReads.release();
            released.await();
          }
          try {
            return method.invoke(store, arguments);
          } catch (InvocationTargetException failed) {
            throw requireNonNull(failed.getCause());
          }
        });
  }

  @AfterAll
  void stop() throws Exception {
    routes.close();
    api.close();
  }

  private void pod(String name, String cpu, String spec) {
    api.admin().create(ResourceTypes.PODS, "default", Yaml.object("""
        {metadata: {name: %s}, spec: {containers: [{name: c, image: i, resources: {requests: {cpu: '%s'}}}], %s}}
        """.formatted(name, cpu, spec)));
  }

  /** A user who may get pods and Services, and list one more resource. */
  private ApiClient user(String name, String listed) {
    api.admin().create(ResourceTypes.CLUSTER_ROLES, "", Yaml.object("""
        {metadata: {name: %s}, rules: [{verbs: [get], apiGroups: [''], resources: [pods, services]},
         {verbs: [list], apiGroups: [''], resources: [%s]}]}""".formatted(name, listed)));
    api.admin().create(ResourceTypes.CLUSTER_ROLE_BINDINGS, "", Yaml.object("""
        {metadata: {name: %1$s}, roleRef: {kind: ClusterRole, name: %1$s}, subjects: [{kind: User, name: %1$s}]}
        """.formatted(name)));
    var get = Attributes.ofResource(new User(name, "", List.of(), Map.of()), "get", "", "pods", "default", "big");
    var patience = new Patience();
    while (!api.server().access().allows(get)) {
      assertTrue(patience.lasts(), name);
    }
    return api.user(name);
  }

  private String headline(String pod) {
    return api.admin().read(POD + pod).path("headline").asText();
  }

  private static int refusal(ApiClient client, String path) {
    return assertThrows(Refusal.class, () -> client.read(path)).code();
  }

  @Test
  void the_missing_class_of_a_claim_is_named() {
    var explanation = api.admin().read(POD + "stateful").toString();
    assertTrue(explanation.contains("Create the StorageClass fast, or replace the claim data"), explanation);
  }

  @Test
  void an_administrator_gets_the_numbers_of_each_node() {
    assertEquals("Request at most 1500m CPU, or free 500m CPU on secret-node.",
        api.admin().read(POD + "big").at("/options/0/remedies/0/text").asText());
  }

  @Test
  void pods_that_the_filters_do_not_decide_on_are_explained() {
    assertEquals("Scheduling gates hold this pod back", headline("gated"));
    assertEquals("This pod is waiting for the scheduler \"other\"", headline("foreign"));
    assertEquals("secret-node has not reported on this pod yet", headline("bound"));
  }

  @Test
  void nodes_are_hidden_unless_the_user_may_list_both_nodes_and_pods() {
    for (var listed : List.of("nodes", "pods")) {
      var explanation = user("lists-" + listed, listed).read(POD + "big");
      assertEquals("Insufficient cpu", explanation.at("/reasons/0/message").asText());
      assertFalse(explanation.toString().matches(".*(secret-node|500m).*"), explanation.toString());
    }
  }

  @Test
  void a_path_is_followed_with_the_permissions_of_the_user() {
    assertEquals("No pod matches the selector app=web", api.admin().read(SERVICE).path("headline").asText());
    assertEquals("Not checked: you may not list pods in default",
        user("lists-no-pods", "configmaps").read(SERVICE).at("/steps/1/summary").asText());
  }

  @Test
  void bad_requests_and_strangers_are_rejected() {
    assertEquals(403, refusal(api.user("stranger"), POD + "big"));
    assertEquals(403, refusal(api.user("stranger"), POD + "missing"));
    assertEquals(403, refusal(api.user("stranger"), SERVICE));
    assertEquals(404, refusal(api.admin(), POD + "missing"));
    assertEquals(404, refusal(api.admin(), SERVICE + "&from=missing"));
    assertEquals(400, refusal(api.admin(), POD + "big/log"));
    assertEquals(400, refusal(api.admin(), WhyRoutes.POD + "?name=big"));
  }

  @Test
  void a_few_requests_read_at_a_time_some_wait_and_the_rest_get_429() throws Exception {
    int admitted = ReadSlots.RUNNING_MAX + ReadSlots.WAITING_MAX;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var codes = new ExecutorCompletionService<Integer>(threads);
      try {
        for (int i = 0; i <= admitted; i++) {
          var path = (i % 2 == 0 ? WhyRoutes.POD : WhyRoutes.SERVICE) + "?namespace=default&name=slow";
          var _ = codes.submit(() -> refusal(api.admin(), path));
        }
        assertEquals(429, requireNonNull(codes.poll(2, TimeUnit.MINUTES)).get());
        slowReads.acquire(ReadSlots.RUNNING_MAX);
        assertEquals(0, slowReads.availablePermits());
      } finally {
        released.countDown();
      }
      for (int i = 0; i < admitted; i++) {
        assertEquals(404, codes.take().get());
      }
    }
  }
}
