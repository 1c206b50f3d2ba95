package dev.keelson.orchestrator.controller.servicecidr;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceCidrControllerTest {
  private static final ObjectKey EXTRA = ObjectKey.of("extra");
  private static final ObjectKey ADDRESS = ObjectKey.of("10.7.0.9");

  @TempDir
  private Path directory;

  private static void createRange(ApiClient client, String name, String cidr) {
    client.create(ResourceTypes.SERVICE_CIDRS, "",
        Yaml.object("{metadata: {name: " + name + "}, spec: {cidrs: [" + cidr + "]}}"));
  }

  private static void createService(ApiClient client, String name, String address) {
    client.create(ResourceTypes.SERVICES, "default",
        Yaml.object("{metadata: {name: " + name + "}, spec: {clusterIP: " + address + ", ports: [{port: 80}]}}"));
  }

  private static void awaitState(Eventually eventually, ApiClient client, String expected) {
    Supplier<String> state = () -> client.find(ResourceTypes.SERVICE_CIDRS, EXTRA)
        .map(range -> range.at("/status/conditions/0"))
        .map(ready -> ready.path("status").asText() + ready.path("reason").asText()).orElse("gone");
    eventually.that(state, () -> state.get().equals(expected));
  }

  @Test
  void a_deleted_range_stays_until_another_covers_its_services() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      // The controller's clock is ahead, so that the test does not wait for the grace period.
      api.run("service-cidrs-controller", 1, context -> new ServiceCidrController(new ControllerContext(
          context.client(), context.informers(), context.events(),
          InstantSource.offset(context.clock(), Duration.ofMinutes(1)), context.random())));
      var eventually = new Eventually(api, ResourceTypes.SERVICE_CIDRS, ResourceTypes.IP_ADDRESSES);
      createRange(client, "extra", "10.7.0.0/24");
      createService(client, "web", ADDRESS.name());
      awaitState(eventually, client, "True");
      var addresses = api.informers().of(ResourceTypes.IP_ADDRESSES);
      eventually.that(() -> "no IPAddress", () -> addresses.get(ADDRESS).isPresent());

      client.delete(ResourceTypes.SERVICE_CIDRS, EXTRA, Deletion.defaults());
      awaitState(eventually, client, "FalseTerminating");
      assertThrows(Refusal.class, () -> createService(client, "late", "10.7.0.10"));

      createRange(client, "wider", "10.7.0.0/16");
      awaitState(eventually, client, "gone");
    }
  }

  @Test
  void the_server_creates_the_default_range_and_restores_the_address_of_a_service() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      var range = client.get(ResourceTypes.SERVICE_CIDRS, ObjectKey.of("kubernetes")).at("/spec/cidrs/0").asText();
      var address = ObjectKey.of(range.replaceFirst("0/.*", "1"));
      var eventually = new Eventually(api, ResourceTypes.IP_ADDRESSES);
      client.delete(ResourceTypes.IP_ADDRESSES, address, Deletion.defaults());
      eventually.that(() -> "not restored", () -> client.find(ResourceTypes.IP_ADDRESSES, address).isPresent());
      assertEquals("kubernetes", client.get(ResourceTypes.IP_ADDRESSES, address).at("/spec/parentRef/name").asText());
    }
  }
}
