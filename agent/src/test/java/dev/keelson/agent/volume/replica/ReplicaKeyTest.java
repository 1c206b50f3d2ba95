package dev.keelson.agent.volume.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.volume.data.Replica;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class ReplicaKeyTest {
  @Test
  void only_the_same_pair_of_copies_has_the_same_secret() throws IOException {
    var one = ReplicaKey.generate();
    var other = ReplicaKey.generate();
    var endpoint = new Replica.Endpoint(one.publicKey(), "fd00::1", Replica.Endpoint.PORT_MIN);
    assertEquals(one.sharedSecret(other.publicKey()), other.sharedSecret(endpoint.key()));
    assertNotEquals(one.sharedSecret(other.publicKey()), ReplicaKey.generate().sharedSecret(one.publicKey()));
  }

  @Test
  void a_peer_cannot_write_into_the_configuration() throws IOException {
    var key = ReplicaKey.generate().publicKey();
    assertThrows(IllegalArgumentException.class, () -> new Replica.Endpoint(key, "10.0.0.1; }", 7_800));
    assertThrows(IllegalArgumentException.class, () -> new Replica.Endpoint(key, "10.0.0.1", 22));
  }
}
