package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Flags in guides for Kubernetes 1.3 to 1.10. */
final class OldFlagsTest {
  private static ApiServerCommand apiServer(String flags) {
    return CommandLine.populateCommand(new ApiServerCommand(), ("--etcd-servers=unused " + flags).split(" ", -1));
  }

  @Test
  void admission_control_adds_to_the_enabled_plugins_and_names_those_that_are_gone() {
    var command = apiServer("--admission-control=LimitRanger,SecurityContextDeny,AlwaysPullImages"
        + " --enable-admission-plugins=NodeRestriction");
    var warnings = command.removed.applyTo(command.flags);
    assertEquals(List.of("NodeRestriction", "LimitRanger", "AlwaysPullImages"), command.flags.enabledPlugins);
    assertEquals(2, warnings.size());
    assertTrue(warnings.getLast().contains("SecurityContextDeny no longer exists and is not enforced"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--apiserver-count=3", "--enable-swagger-ui=true", "--insecure-bind-address=0.0.0.0"})
  void a_flag_without_effect_gets_a_warning(String flag) {
    var command = apiServer(flag);
    assertEquals(List.of(flag.replaceFirst("=.*", "")),
        command.removed.applyTo(command.flags).stream().map(warning -> warning.replaceFirst(" .*", "")).toList());
  }

  @Test
  void the_insecure_port_can_only_be_off() {
    var off = apiServer("--insecure-port=0 --enable-swagger-ui=false");
    assertEquals(List.of(), off.removed.applyTo(off.flags));
    var on = apiServer("--insecure-port=8080");
    assertThrows(UserError.class, () -> on.removed.applyTo(on.flags));
  }

  @Test
  void a_private_key_for_verifying_tokens_also_signs_them(@TempDir Path directory) throws Exception {
    var pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
    var privateKey = pem(directory.resolve("sa.key"), "PRIVATE KEY", pair.getPrivate());
    var old = apiServer("--service-account-key-file=" + privateKey);
    assertEquals(1, old.removed.applyTo(old.flags).size());
    assertEquals(Optional.of(privateKey), old.flags.keys().tokenSigningKeyFile());

    var publicKey = pem(directory.resolve("sa.pub"), "PUBLIC KEY", pair.getPublic());
    var incomplete = apiServer("--service-account-key-file=" + publicKey);
    assertEquals(List.of(), incomplete.removed.applyTo(incomplete.flags));
    assertThrows(IllegalArgumentException.class, incomplete.flags::keys);
  }

  private static Path pem(Path file, String type, Key key) throws IOException {
    return Files.writeString(file, "-----BEGIN " + type + "-----\n"
        + Base64.getEncoder().encodeToString(key.getEncoded()) + "\n-----END " + type + "-----\n");
  }

  @Test
  void verbosity_four_is_for_debugging() {
    assertEquals("info", apiServer("--v=2").verbosity.level());
    assertEquals("debug", apiServer("--v=4").verbosity.level());
  }

  @Test
  void master_is_an_https_url() {
    assertEquals("https://[fd00::1]:6443",
        CommandLine.populateCommand(new SchedulerCommand(), "--master=https://[fd00::1]:6443/").master.url);
    var refused = assertThrows(CommandLine.ParameterException.class,
        () -> CommandLine.populateCommand(new ControllersCommand(), "--master=http://api.test:8080"));
    assertTrue(String.valueOf(refused.getMessage()).contains("has no insecure port"), refused::getMessage);
  }
}
