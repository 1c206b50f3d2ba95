package dev.keelson.orchestrator.operations.diagnosis.cluster;

import static dev.keelson.orchestrator.operations.diagnosis.finding.FindingTable.global;
import static dev.keelson.orchestrator.operations.diagnosis.finding.FindingTable.object;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.operations.diagnosis.finding.FindingTable;
import dev.keelson.orchestrator.operations.diagnosis.finding.TestFacts;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class CertificateChecksTest {
  /** Valid from 2020-01-01 to 2020-03-31. */
  private static final String SHORT = """
      -----BEGIN CERTIFICATE-----
      MIHiMIGVAhQFFDKhsYeKK/sniNQHns8N2xYEAzAFBgMrZXAwFDESMBAGA1UEAwwJ
      c2hvcC50ZXN0MB4XDTIwMDEwMTAwMDAwMFoXDTIwMDMzMTAwMDAwMFowFDESMBAG
      A1UEAwwJc2hvcC50ZXN0MCowBQYDK2VwAyEAEgjKNpX4W4AX0dCpVwf+AwlDY2qU
      Hho0YjGks6CnV2IwBQYDK2VwA0EAaUkkIsbt5uKMp8QQ5nukTy1j6Le0ks01nMrl
      C63BQOaiehAMzV2njC0mhGObLU/9mF10G9SoNU/JNk5QsutPAA==
      -----END CERTIFICATE-----
      """;
  /** Valid from 2020-01-01 to 2029-12-29. */
  private static final String LONG = """
      -----BEGIN CERTIFICATE-----
      MIHiMIGVAhRRfDePFv/L0mhldbOUGn1Yo1optTAFBgMrZXAwFDESMBAGA1UEAwwJ
      c2hvcC50ZXN0MB4XDTIwMDEwMTAwMDAwMFoXDTI5MTIyOTAwMDAwMFowFDESMBAG
      A1UEAwwJc2hvcC50ZXN0MCowBQYDK2VwAyEAqXtMSJ11/AWDwZ/c3ogEpfRMR6SO
      S+TuITh9pwJb2uswBQYDK2VwA0EAZ3zMH2YGysFF3s+VMHiZrYOv3kTzYmoBiy6i
      zkEybA+SjMATgR9XqREC0oEycvZUOm9qxanE9hILISKPdXxhAA==
      -----END CERTIFICATE-----
      """;
  /** Valid from 2027-01-02 to 2027-01-07. */
  private static final String BRIEF = """
      -----BEGIN CERTIFICATE-----
      MIHiMIGVAhQNyG5/gDEzT1U7sFSKUTc3j29E3jAFBgMrZXAwFDESMBAGA1UEAwwJ
      c2hvcC50ZXN0MB4XDTI3MDEwMjE2MjExNFoXDTI3MDEwNzE2MjExNFowFDESMBAG
      A1UEAwwJc2hvcC50ZXN0MCowBQYDK2VwAyEAC6vXbVWzH38IMrKkCtBAoK2rtyRL
      pC5jQiB4f9Zh/lwwBQYDK2VwA0EAonSZURvxe4JwR4ob44Af6Qp8HHcpGlgV7rMq
      JgUcIgYfAFovklSmFsWoxgzLfHMpI3Aa/dBvZypoaDNh6neJAg==
      -----END CERTIFICATE-----
      """;

  private final FindingTable table = new FindingTable(ClusterChecks.all());

  private static String base64(String pem) {
    return "'" + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)) + "'";
  }

  private static TestFacts secret(String pem, String day) {
    return secret("tls", pem, day);
  }

  private static TestFacts secret(String name, String pem, String day) {
    return TestFacts.of(object("Secret", name, "type: kubernetes.io/tls, data: {tls.crt: " + base64(pem) + "}"))
        .at(Instant.parse(day + "T00:00:00Z"));
  }

  private static String webhook(String pem) {
    return global("MutatingWebhookConfiguration", "policy",
        "webhooks: [{rules: [{}], clientConfig: {caBundle: " + base64(pem) + "}}]");
  }

  @TestFactory
  List<DynamicTest> certificates() {
    return List.of(
        table.none("its issuer may still renew it", secret(SHORT, "2020-03-05")),
        table.gives("WARNING CertificateExpiring .* expires at 2020-03-31", secret(SHORT, "2020-03-20")),
        table.gives("ERROR CertificateExpired .* CN=shop.test", secret(SHORT + LONG, "2020-04-01")),
        table.gives("CertificateExpiring .* 2027-01-07", secret(BRIEF, "2027-01-03")),
        table.none("its owner renews it", secret("tls, ownerReferences: [{name: issuer}]", BRIEF, "2027-01-03")),
        table.none("more than 30 days are left", secret(LONG, "2029-11-01")),
        table.gives("CertificateExpiring", secret(LONG, "2029-12-01")),
        table.gives("CertificateInvalid", secret("text", "2020-01-01")),
        table.gives("CertificateInvalid", secret(SHORT.replace('M', '!'), "2020-01-01")),
        table.none("a placeholder", secret("", "2020-01-01")),
        table.gives("CertificateExpired .* caBundle", webhook(SHORT)),
        table.none("a rotated bundle", webhook(SHORT + LONG)));
  }

  @Test
  void no_change_is_blamed_for_an_expiry() {
    assertEquals(List.of(), secret(SHORT, "2020-04-01").findings(table.checks()).getFirst().suspects());
  }
}
