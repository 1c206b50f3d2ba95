package dev.keelson.images.product;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StoreFilesTest {
  @Test
  void the_store_has_the_grpc_client_of_the_proxy_and_of_discovery_but_not_the_orchestrator() {
    var client = List.of("grpc-core", "grpc-netty", "grpc-util", "gson", "perfmark-api", "netty-handler-proxy");
    assertEquals(client, Stream.concat(client.stream(), Stream.of("keelson-apiserver", "keelson-cel", "cel"))
        .filter(name -> StoreFiles.isNeeded(name + "-1.0.jar")).toList());
  }
}
