package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.operations.shared.SharedSettings;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Empties and halves each file that a server has when it begins to serve, as a power cut may. */
final class DamagedFilesTest {
  private static final String SECRET = "/registry/secrets/default/kept";
  private static final Pattern NOT_DERIVABLE = Pattern.compile(
      "pki/(.*ca\\.(crt|key)|sa\\.key|encryption-config\\.yaml)|member/(identity|store/state-.*|.*/current/.*)");

  @TempDir
  static Path intact;

  @BeforeAll
  static void createServer() throws Exception {
    var pki = TokenKeyFiles.in(intact.resolve("pki"));
    JoinToken.forServers(new SecureRandom()).write(pki.resolve(JoinToken.SERVER_FILE));
    Files.writeString(pki.resolve(SharedKeyFiles.ENCRYPTION), EncryptionKeys.first(new SecureRandom()).text());
    run(intact, store -> assertTrue(store.create(SECRET, "{}".getBytes(StandardCharsets.UTF_8)).isPresent()));
  }

  static Stream<Arguments> damages() throws IOException {
    return entries().stream().filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
        .flatMap(file -> Stream.of(0, (int) file.toFile().length() / 2)
            .map(length -> Arguments.of(intact.relativize(file).toString(), length)));
  }

  @ParameterizedTest(name = "{0} with {1} bytes")
  @MethodSource("damages")
  void a_server_starts_with_its_data_or_names_the_remedy(String name, int length, @TempDir Path data) throws Exception {
    for (var entry : entries()) {
      Files.copy(entry, data.resolve(intact.relativize(entry)));
    }
    var file = data.resolve(name);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    try {
      run(data, store -> assertEquals("{}",
          new String(store.get(SECRET).object().orElseThrow().value(), StandardCharsets.UTF_8), name));
    } catch (IOException | DirectoryException | UserError refused) {
      var message = String.valueOf(refused.getMessage());
      var place = name.startsWith("pki/") ? file : data.resolve("member");
      assertTrue(NOT_DERIVABLE.matcher(name).matches() && message.contains(place.toString())
          && message.contains("restore"), name + ": " + message);
      return;
    }
    assertFalse(name.startsWith("pki/") && Files.exists(file) && Files.size(file) == length, name + " is still short");
  }

  /** Each directory comes before its content. */
  private static List<Path> entries() throws IOException {
    try (var all = Files.walk(intact)) {
      return all.skip(1).sorted().toList();
    }
  }

  private static void run(Path data, Consumer<ObjectStore> work) throws Exception {
    var pki = data.resolve("pki");
    var command = new ServerCommand();
    var parsed = new CommandLine(command).parseArgs("--advertise-address=127.0.0.1", "--tls-san=api.example");
    var request = (Settings.Request.Start) Settings.read(List.of("--data-dir=" + data,
        "--listen-peer-urls=https://127.0.0.1:0", "--initial-advertise-peer-urls=https://127.0.0.1:2380",
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379"),
        Map.of(), PeerKeys.in(pki)::flags);
    var options = new ServerStart.Options(
        command.flags, new SharedSettings(parsed.commandSpec()),
        new ProtectionFlags(), Optional.empty(), false, false, false, true);
    try (var closing = new Closer()) {
      var started = new ServerStart(options, request.settings(), pki).openStore(closing);
      var _ = new ApiProgram(command.flags, pki, List.of(), ApiProgram.InProcess.NONE).ensureKeys();
      work.accept(started.encryption().store());
    }
  }
}
