package dev.keelson.orchestrator.pki;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class DetachedSignatureTest {
  @Test
  void what_the_cluster_signs_a_node_can_verify() {
    var signature = DetachedSignature.of("kind: Config\n", "abcdef", "0123456789abcdef");
    assertTrue(signature.contains(".."), signature);
    assertTrue(DetachedSignature.isValid(signature, "kind: Config\n", "0123456789abcdef"));
    assertFalse(DetachedSignature.isValid(signature, "kind: Other\n", "0123456789abcdef"));
    assertFalse(DetachedSignature.isValid(signature, "kind: Config\n", "0123456789abcdee"));
  }

  /** Made with: printf %s "$HEADER.$CONTENT" | openssl dgst -sha256 -hmac 0123456789abcdef -binary | base64. */
  @Test
  void only_who_knows_the_secret_can_have_signed() {
    var signature = "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..3ZR7IfHD4V0NLYjj9trDyCFIZSwMzkyMpnxx9vCiSPI";
    assertTrue(DetachedSignature.isValid(signature, "kind: Config\n", "0123456789abcdef"));
    assertFalse(DetachedSignature.isValid(signature, "kind: Config", "0123456789abcdef"));
    assertFalse(DetachedSignature.isValid(signature, "kind: Config\n", "0123456789abcdee"));
    assertFalse(DetachedSignature.isValid("garbage", "kind: Config\n", "0123456789abcdef"));
  }
}
