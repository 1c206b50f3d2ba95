package dev.keelson.orchestrator.operations.certs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.CaRotation;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExpiryWarningsTest {
  private static final Instant BEGIN = Instant.parse("2027-01-01T00:00:00Z");

  private Instant now = BEGIN;
  private final Issuer issuer = new Issuer(() -> now, new SecureRandom());

  @TempDir
  private Path pki;

  @BeforeEach
  void renew() throws IOException {
    new PkiDirectory(TokenKeyFiles.in(pki), issuer, () -> now)
        .ensure(KeyFlags.NONE, ServingNames.ofApiServer("a", List.of()));
  }

  private List<String> warnings(int day, Map<String, Path> flags) {
    now = BEGIN.plus(Duration.ofDays(day));
    var messages = new ArrayList<String>();
    new ExpiryWarnings("a", new ServerCertificates(pki, flag -> Optional.ofNullable(flags.get(flag))),
        (_, _, _, message) -> messages.add(message), () -> now).check();
    return messages;
  }

  @Test
  void a_ca_is_reported_from_thirty_days_before_its_end_until_it_is_retired() throws IOException {
    assertEquals(List.of(), warnings(3619, Map.of()));
    var due = warnings(3621, Map.of());
    assertEquals(2, due.size(), due::toString);
    assertEquals("Certificate " + pki.resolve("ca.crt") + " of server a expires at 2036-12-29T00:00:00Z: run"
        + " \"keelson certs rotate-ca\"", due.getFirst());

    var rotation = new CaRotation(issuer, () -> now);
    SharedKeyFiles.change(pki, rotation.trust(SharedKeyFiles.read(pki)));
    SharedKeyFiles.change(pki, rotation.sign(SharedKeyFiles.read(pki)));
    assertTrue(warnings(3621, Map.of()).getFirst().endsWith("rotate-ca --finish\""));
    SharedKeyFiles.change(pki, rotation.retire(SharedKeyFiles.read(pki)));
    assertEquals(List.of(), warnings(3621, Map.of()));
  }

  @Test
  void warnings_are_repeated_before_their_events_expire() throws Exception {
    now = BEGIN.plus(Duration.ofDays(3621));
    var messages = new ArrayList<String>();
    var workers = new SteppedWorkers();
    var running = new ExpiryWarnings("a", new ServerCertificates(pki, _ -> Optional.empty()),
        (_, _, _, message) -> messages.add(message), () -> now).start(workers);
    workers.runDue();
    assertEquals(2, messages.size());
    workers.advance(Duration.ofMinutes(59));
    assertEquals(4, messages.size());
    running.close();
    assertTrue(workers.isIdle());
  }

  @Test
  void only_the_operators_serving_certificate_is_reported() throws IOException {
    var own = Files.copy(pki.resolve("apiserver.crt"), pki.resolve("own.pem"));
    assertEquals(List.of(), warnings(340, Map.of()));
    assertEquals(List.of("Certificate " + own + " of server a expired at 2028-01-01T00:00:00Z: replace the file, and"
        + " restart the server"), warnings(366, Map.of("tls-cert-file", own)));
  }
}
