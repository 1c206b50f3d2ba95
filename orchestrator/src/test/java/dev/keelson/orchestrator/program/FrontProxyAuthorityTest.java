package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.FrontProxyFiles;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FrontProxyAuthorityTest {
  @TempDir
  private Path directory;

  private ClusterKeys keys(String authority) throws IOException {
    var issuer = new Issuer(SystemTime.CLOCK, new SecureRandom());
    var pki = new PkiDirectory(TokenKeyFiles.in(directory), issuer, SystemTime.CLOCK);
    var names = ServingNames.ofApiServer("localhost", List.of());
    pki.ensure(KeyFlags.NONE, names);
    var proxies = new FrontProxyFiles(Optional.of(directory.resolve(authority)), Optional.empty(), Optional.empty());
    return pki.ensure(new KeyFlags(
        Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty(), proxies), names);
  }

  @Test
  void users_are_no_proxies_unless_they_have_the_name_of_one() throws IOException {
    var flags = new FrontProxyFlags();
    flags.callerAuthorities = directory.resolve("ca.crt");
    var keys = keys("ca.crt");
    var refused = assertThrows(IOException.class, () -> flags.check(keys));
    assertTrue(String.valueOf(refused.getMessage()).contains("could impersonate any other"), refused::toString);
    flags.check(keys("front-proxy-ca.crt"));
    flags.proxies = List.of("gate");
    flags.check(keys);
  }
}
