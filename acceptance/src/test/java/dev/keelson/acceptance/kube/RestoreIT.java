package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.agent.node.Heartbeats;
import dev.keelson.agent.node.LeaseWriter;
import dev.keelson.agent.node.LiveNode;
import dev.keelson.agent.node.MachineIds;
import dev.keelson.agent.node.NodeHealth;
import dev.keelson.agent.node.NodeInfo;
import dev.keelson.agent.node.Registration;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that was off for longer than its certificates last, loses its disks, and returns from a backup. */
@Tag("api")
final class RestoreIT {
  @TempDir
  private Path home;

  private final int apiPort = Ports.free();
  private final String peerUrl = "https://127.0.0.1:" + Ports.free();
  private final String clientUrl = "http://127.0.0.1:" + Ports.free();

  @Test
  void certificates_renew_at_the_start_and_running_nodes_follow_a_restore() throws Exception {
    var pki = TokenKeyFiles.in(data().resolve("pki"));
    Files.writeString(pki.resolve(SharedKeyFiles.ENCRYPTION), EncryptionKeys.first(new SecureRandom()).text());
    var token = JoinToken.forServers(new SecureRandom());
    token.write(pki.resolve(JoinToken.SERVER_FILE));
    Files.writeString(passphrase(), "open sesame\n");
    start(Map.of("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1", "FAKETIME", "-400d", "NO_FAKE_STAT", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1", "FAKETIME_FORCE_MONOTONIC_FIX", "0")).kill();
    for (var name : List.of("apiserver.crt", "etcd/peer.crt")) {
      assertThrows(CertificateExpiredException.class, () -> checkValidity(name));
    }

    var server = start(Map.of());
    var kubeconfig = Files.copy(pki.resolve("admin.conf"), kubeconfig());
    try (var _ = HollowProcess.start(kubeconfig, 1); var api = ServerRing.read(List.of(kubeconfig), "kubelet");
        var early = node(api, "early")) {
      checkValidity("etcd/peer.crt");
      await(server, "create secret generic login --from-literal=word=abc", ".* created|.*already exists");
      var backup = save();
      try (var late = node(api, "late")) {
        server.kill();
        var contents = loseDisksAndRestore(backup);
        assertEquals(token.text(), contents.keys().getOrDefault(JoinToken.SERVER_FILE, "").strip());
        assertEquals(Map.of(passphrase().toString(), "open sesame\n"), contents.named());
        server = start(Map.of());

        await(server, "get secret login -o jsonpath={.data.word}", "YWJj");
        await(server, "get configmap keelson-restore -n kube-system -o jsonpath={.data.revision}", "\\d{16}");
        Await.until("the nodes are marked", JoiningServer.LIMIT, server::tail,
            () -> Files.notExists(data().resolve("member/restored.json")));
        early.reportNow();
        late.reportNow();
        await(server, "get node late -o name", "node/late");
        await(server, "get node early -o jsonpath={.metadata.annotations}", "(?!.*unclaimed)\\{.*");
        await(server, "run web --image=web --overrides={\"spec\":{\"nodeName\":\"hollow-1\"}}",
            ".* created|.*already exists");
        await(server, "get pods -o jsonpath={.items[*].status.phase}", "Running");
      }
    } finally {
      server.kill();
    }
  }

  private Path save() {
    var file = home.resolve("backup");
    var run = Command.run(List.of(Program.keelson().toString(), "backup", "save", file.toString(),
        "--data-dir=" + data(), "--wal-dir=" + log(), "--passphrase-file=" + passphrase()), Map.of(), home, "");
    assertEquals(0, run.exit(), run.output());
    return file;
  }

  private Contents loseDisksAndRestore(Path file) throws Exception {
    Files.move(data(), home.resolve("lost-data"));
    Files.move(log(), home.resolve("lost-log"));
    return new RestoreTarget(data(), data().resolve("pki"), peerUrl)
        .restore(file, BackupSecret.ofPassphraseFile(passphrase()), home.resolve("none"));
  }

  /** The part of an agent that keeps its Node. A hollow node reads its Node only every five minutes. */
  private static Heartbeats node(Transport api, String name) throws InterruptedException {
    var info = new NodeInfo(name, List.of("127.0.0.1"), Map.of("cpu", "1"), Map.of(),
        new NodeInfo.Machine("amd64", "6.1", "Debian", "containerd://1.6.20", "v1.32.0"));
    var node = Heartbeats.start(new RestClient(api),
        new LiveNode(info, info.capacity(), new MachineIds("m", "s", "b"), 10_250, NodeHealth.HEALTHY,
            EventRecorder.NONE),
        Registration.ALWAYS, LeaseWriter.PLAIN, InstantSource.system(), new SecureRandom());
    node.awaitRegistered();
    return node;
  }

  private Path data() {
    return home.resolve("server");
  }

  private Path log() {
    return home.resolve("log");
  }

  private Path passphrase() {
    return home.resolve("passphrase");
  }

  /** A copy from before the restore. */
  private Path kubeconfig() {
    return home.resolve("admin.conf");
  }

  private void checkValidity(String name) throws Exception {
    Certificates.read(data().resolve("pki").resolve(name)).getFirst().checkValidity();
  }

  private ServerProcess start(Map<String, String> environment) {
    var server = ServerProcess.start(List.of(Program.keelson().toString(), "server", "--data-dir=" + data(),
        "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--secure-port=" + apiPort,
        "--listen-client-urls=" + clientUrl, "--advertise-client-urls=" + clientUrl, "--listen-peer-urls=" + peerUrl,
        "--initial-advertise-peer-urls=" + peerUrl, "--wal-dir=" + log(), "--backup-interval=0",
        "--backup-passphrase-file=" + passphrase()), environment, home);
    assertTrue(server.awaitReady(JoiningServer.LIMIT), server::tail);
    return server;
  }

  private void await(ServerProcess server, String arguments, String expected) {
    var words = new ArrayList<>(List.of("kubectl", "--kubeconfig=" + kubeconfig()));
    words.addAll(List.of(arguments.split(" ")));
    var outputs = new ArrayList<String>();
    Await.until("kubectl " + arguments + " prints " + expected, Duration.ofMinutes(5),
        () -> outputs.getLast() + "\n" + server.tail(), () -> {
          outputs.add(Command.run(words, Map.of("HOME", home.toString()), home, "").output().strip());
          return outputs.getLast().matches(expected);
        });
  }
}
