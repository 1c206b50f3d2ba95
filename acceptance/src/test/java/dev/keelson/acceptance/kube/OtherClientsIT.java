package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubernetes.client.ProtoClient;
import io.kubernetes.client.ProtoClient.ObjectOrStatus;
import io.kubernetes.client.proto.Meta;
import io.kubernetes.client.proto.V1;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of other languages and encodings, with nothing but our admin.conf. */
@Tag("api")
final class OtherClientsIT {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";

  private static ApiProcess server;

  @BeforeAll
  static void start() {
    server = ApiProcess.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** The official Java client has its messages from Kubernetes' own definitions. */
  @Test
  void the_official_java_client_speaks_protobuf() throws Exception {
    var client = new ProtoClient(io.kubernetes.client.util.Config.fromConfig(server.kubeconfig().toString()));
    var map = V1.ConfigMap.newBuilder().putData("a", "1")
        .setMetadata(Meta.ObjectMeta.newBuilder().setName("protobuf").putLabels("in", "protobuf")).build();
    ObjectOrStatus<V1.ConfigMap> created = client.create(map, MAPS, "v1", "ConfigMap");
    assertNull(created.status);
    assertEquals(Map.of("a", "1"), created.object.getDataMap());

    ObjectOrStatus<V1.ConfigMap> read = client.get(V1.ConfigMap.newBuilder(), MAPS + "/protobuf");
    assertEquals(created.object, read.object);
    var changed = read.object.toBuilder().putData("a", "2").build();
    ObjectOrStatus<V1.ConfigMap> updated = client.update(changed, MAPS + "/protobuf", "v1", "ConfigMap");
    assertEquals(Map.of("a", "2"), updated.object.getDataMap());

    ObjectOrStatus<V1.ConfigMapList> list =
        client.list(V1.ConfigMapList.newBuilder(), MAPS + "?labelSelector=in%3Dprotobuf");
    assertEquals(List.of(updated.object), list.object.getItemsList());
    ObjectOrStatus<V1.ConfigMap> deleted = client.delete(V1.ConfigMap.newBuilder(), MAPS + "/protobuf");
    assertNotNull(deleted.status);
    assertEquals("Success", deleted.status.getStatus());
    ObjectOrStatus<V1.ConfigMap> none = client.get(V1.ConfigMap.newBuilder(), MAPS + "/protobuf");
    assertEquals("configmaps \"protobuf\" not found", none.status.getMessage());
  }

  @Test
  void the_javascript_client_reads_writes_and_watches(@TempDir Path directory) throws IOException {
    for (var name : List.of("package.json", "package-lock.json", "client.js")) {
      try (var file = getClass().getResourceAsStream("/javascript/" + name)) {
        assertNotNull(file, name);
        Files.copy(file, directory.resolve(name));
      }
    }
    run(directory, "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund");
    assertEquals("add 1, update 2, delete 2\n404\n",
        run(directory, "node", "--no-warnings", "client.js", server.kubeconfig().toString()));
  }

  private static String run(Path directory, String... command) {
    var run = Command.run(List.of(command), Map.of(), directory, "");
    assertEquals(0, run.exit(), run::toString);
    return run.output();
  }
}
