package dev.keelson.acceptance.kube;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.util.generic.GenericKubernetesApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Informers of other people's clients, with nothing but our admin.conf. */
@Tag("api")
final class InformerIT {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int CHANGES = 50;
  private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

  private final Map<String, String> truth = new TreeMap<>();

  @Test
  void they_hear_everything_and_find_their_way_after_a_restart_without_history() throws Exception {
    try (var server = ApiProcess.start()) {
      var asker = new RequestLoad(server);
      create(asker, "early", "0");
      create(asker, "counter", "0");
      try (var fabric8 = fabric8(server); var official = new Official(server)) {
        var mirrors = List.of(mirror(fabric8), official.mirror());
        awaitTruth(mirrors, server);
        count(asker, 1);
        create(asker, "late", "0");
        delete(asker, "early");
        awaitTruth(mirrors, server);
        mirrors.forEach(mirror -> assertSawAll(mirror, 1));

        forgetHistory(server);
        server.killAndRestart();
        delete(asker, "late");
        create(asker, "later", "0");
        awaitTruth(mirrors, server);

        count(asker, CHANGES + 1);
        awaitTruth(mirrors, server);
        mirrors.forEach(mirror -> assertSawAll(mirror, CHANGES + 1));
      }
    }
  }

  private static KubernetesClient fabric8(ApiProcess server) throws Exception {
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(Files.readString(server.kubeconfig()))).build();
  }

  private static InformerRecorder mirror(KubernetesClient client) {
    var mirror = new InformerRecorder();
    var _ = client.configMaps().inNamespace("default").inform(
        new io.fabric8.kubernetes.client.informers.ResourceEventHandler<>() {
          @Override
          public void onAdd(ConfigMap map) {
            mirror.put(map.getMetadata().getName(), map.getData());
          }

          @Override
          public void onUpdate(ConfigMap before, ConfigMap map) {
            onAdd(map);
          }

          @Override
          public void onDelete(ConfigMap map, boolean stateUnknown) {
            mirror.remove(map.getMetadata().getName());
          }
        });
    return mirror;
  }

  /** The client of the Kubernetes project. */
  private static final class Official implements AutoCloseable {
    private final SharedInformerFactory factory;
    private final InformerRecorder mirror = new InformerRecorder();

    Official(ApiProcess server) throws Exception {
      var client = io.kubernetes.client.util.Config.fromConfig(server.kubeconfig().toString());
      factory = new SharedInformerFactory(client);
      var maps = new GenericKubernetesApi<>(
          V1ConfigMap.class, V1ConfigMapList.class, "", "v1", "configmaps", client);
      factory.sharedIndexInformerFor(maps, V1ConfigMap.class, 0, "default").addEventHandler(
          new ResourceEventHandler<>() {
            @Override
            public void onAdd(V1ConfigMap map) {
              mirror.put(name(map), requireNonNullElse(map.getData(), Map.of()));
            }

            @Override
            public void onUpdate(V1ConfigMap before, V1ConfigMap map) {
              onAdd(map);
            }

            @Override
            public void onDelete(V1ConfigMap map, boolean stateUnknown) {
              mirror.remove(name(map));
            }
          });
      factory.startAllRegisteredInformers();
    }

    private static String name(V1ConfigMap map) {
      return requireNonNull(requireNonNull(map.getMetadata()).getName());
    }

    InformerRecorder mirror() {
      return mirror;
    }

    @Override
    public void close() {
      factory.stopAllRegisteredInformers(true);
    }
  }

  private void create(RequestLoad asker, String name, String value) throws Exception {
    var json = """
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"value":"%s"}}""".formatted(name, value);
    assertEquals(201, asker.ask("POST", MAPS, "application/json", json).statusCode());
    truth.put(name, value);
  }

  private void delete(RequestLoad asker, String name) throws Exception {
    assertEquals(200, asker.ask("DELETE", MAPS + "/" + name, "", "").statusCode());
    truth.remove(name);
  }

  private void count(RequestLoad asker, int first) throws Exception {
    for (int value = first; value < first + CHANGES; value++) {
      var patch = "{\"data\":{\"value\":\"" + value + "\"}}";
      assertEquals(200,
          asker.ask("PATCH", MAPS + "/counter", "application/merge-patch+json", patch).statusCode());
      truth.put("counter", String.valueOf(value));
    }
  }

  private void awaitTruth(List<InformerRecorder> mirrors, ApiProcess server) {
    for (var mirror : mirrors) {
      Await.until("an informer that knows " + truth, LIMIT, () -> mirror + "\n" + server.log(),
          () -> mirror.now().equals(truth));
    }
  }

  private static void assertSawAll(InformerRecorder mirror, int first) {
    for (int value = first; value < first + CHANGES; value++) {
      assertTrue(mirror.saw("counter", String.valueOf(value)), "never heard of counter=" + value);
    }
  }

  /** Compacts the store up to now: whoever comes back later must list anew. */
  private static void forgetHistory(ApiProcess server) {
    var found = REVISION.matcher(etcdctl(server, "get", "none", "--write-out=json"));
    assertTrue(found.find());
    assertEquals("compacted revision " + found.group(1) + "\n", etcdctl(server, "compact", found.group(1)));
  }

  private static String etcdctl(ApiProcess server, String... words) {
    var command = Stream.concat(Stream.of(Program.etcdctl().toString(), "--endpoints=" + server.storeUrl()),
        Stream.of(words)).toList();
    return Command.run(command, Map.of("ETCDCTL_API", "3", "ETCDCTL_COMMAND_TIMEOUT", "60s"), Path.of("."), "")
        .output();
  }
}
