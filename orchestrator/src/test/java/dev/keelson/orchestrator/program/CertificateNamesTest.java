package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.pki.ServingNames;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CertificateNamesTest {
  private static CertificateNames parse(String... arguments) {
    return CommandLine.populateCommand(new CertificateNames(), arguments);
  }

  @Test
  void names_and_addresses_are_told_apart() {
    var names = parse("--tls-san=API.example, 10.0.0.9", "--tls-san=*.k8s.example,fd00::1");
    names.inherit(List.of("unused.example"));
    assertEquals(new ServingNames(List.of("*.k8s.example", "api.example"),
        List.of(InetAddress.ofLiteral("10.0.0.9"), InetAddress.ofLiteral("fd00::1"))), names.all());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "https://a.example", "a.example:6443", "10.0.0.256", "10.0.0.0/8", "0.0.0.0", "a b", "*"})
  void anything_else_is_an_error(String value) {
    var message = assertThrows(CommandLine.ParameterException.class, () -> parse("--tls-san=" + value)).getMessage();
    assertTrue(String.valueOf(message).contains("api.example.com"), message);
  }
}
