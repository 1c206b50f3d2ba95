package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.odd.Tenants;
import dev.keelson.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One tenant's odd but valid objects stop neither controllers, scheduler nor the lifecycle of pods on hollow nodes. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OddObjectsIT {
  private static final int COPIES = 8;
  private static final int PODS_MAX = 80;

  private final ApiProcess server = ApiProcess.startWhole();
  private final HollowProcess hollow = HollowProcess.start(server.kubeconfig(), 3);

  @AfterAll
  void stop() {
    hollow.close();
    server.close();
  }

  @Seeds(1)
  void a_bystander_is_still_served(long seed, @TempDir Path home) throws IOException {
    Tool.assumeInstalled();
    var tenants = new Tenants(command -> succeeds(command, home), home, seed);
    tenants.createOddObjects(COPIES, PODS_MAX);
    tenants.startApplication("after");
    tenants.deleteAll();
  }

  private String succeeds(String command, Path home) {
    var ran = Command.run(List.of("bash", "-c", command),
        Map.of("KUBECONFIG", server.kubeconfig().toString(), "HOME", home.toString()), home, "");
    assertEquals(0, ran.exit(), () -> command + "\n" + ran.output() + server.log() + "\n" + hollow.log());
    return ran.output();
  }
}
