package dev.keelson.setup.install;

import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.TextFile;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.setup.config.DataGuard;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Locates and inspects the files of the server and the agent for a configuration. */
record MachineFiles(Path serverData, Path pki, Path adminKubeconfig, Path agentData) {
  static MachineFiles of(MachineLayout layout, MachineConfig config) {
    var serverData = config.server(Keys.DATA_DIR).map(Path::of).orElse(layout.serverData());
    var pki = config.server("cert-dir").map(Path::of).orElse(serverData.resolve("pki"));
    return new MachineFiles(serverData, pki,
        config.server("write-kubeconfig").map(Path::of).orElse(pki.resolve("admin.conf")),
        config.agent(Keys.DATA_DIR).map(Path::of).orElse(layout.agentData()));
  }

  Path data(Program program) {
    return program == Program.SERVER ? serverData : agentData;
  }

  Map<Program, Path> data(Role role) {
    return role.programs().stream().collect(Collectors.toMap(program -> program, this::data));
  }

  /** A hash of the settings with which init or join last started the program. */
  Path fingerprint(Program program) {
    return data(program).resolve(DataGuard.FINGERPRINT);
  }

  DataGuard guard(MachineLayout layout, Program program) {
    return new DataGuard(layout.config(), program, data(program));
  }

  Path serverToken() {
    return pki.resolve(JoinToken.SERVER_FILE);
  }

  Path initialNodeToken() {
    return pki.resolve(JoinToken.INITIAL_NODE_FILE);
  }

  /** The node token that init printed last. */
  Path nodeToken() {
    return pki.resolve("node-token");
  }

  /** Whether a member of the store has been created here. */
  boolean hasMember() {
    return Files.exists(serverData.resolve("member"));
  }

  /** Returns the member ID in hexadecimal; empty if there is no member, or its identity is damaged. */
  Optional<String> memberId() {
    try {
      return DataDirectory.unlocked(serverData).identity().map(identity -> Long.toHexString(identity.memberId()));
    } catch (DirectoryException damaged) {
      return Optional.empty();
    }
  }

  /** The UID of the Node that the agent has registered last. */
  Optional<String> nodeUid() throws IOException {
    return Optional.of(TextFile.textIfExists(agentData.resolve(StoredRegistration.UID_FILE)).strip())
        .filter(uid -> !uid.isEmpty());
  }

  /** Whether this machine is a server, or has begun to become one. */
  boolean isServer() {
    return hasMember() || Files.exists(fingerprint(Program.SERVER)) || Files.exists(serverToken());
  }

  /** Whether the agent has learned that {@code keelson remove} took this machine out. */
  boolean wasRemoved() {
    return Files.exists(agentData.resolve("removed"));
  }

  /** Returns the CAs that the server trusts; none before it has its keys. */
  List<X509Certificate> serverAuthorities() throws IOException {
    try {
      var admin = Kubeconfig.read(adminKubeconfig);
      if (admin.isPresent()) {
        return admin.get().authorities();
      }
    } catch (IOException damaged) {
      // The server writes it again when it starts, so it must not prevent a restore.
    }
    return Files.exists(pki.resolve("ca.crt")) ? Certificates.read(pki.resolve("ca.crt")) : List.of();
  }

  List<Path> nodeKubeconfigs() throws IOException {
    return membership().kubeconfigs();
  }

  /** Reads the node's kubeconfig; empty before the agent has joined, or if it is damaged and needs a rejoin. */
  Optional<Kubeconfig> nodeCredentials() throws IOException {
    var files = nodeKubeconfigs();
    try {
      return files.isEmpty() ? Optional.empty() : Kubeconfig.read(files.getFirst());
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  /** The name in the node's certificate. */
  Optional<String> joinedName() throws IOException {
    return nodeCredentials().map(credentials -> credentials.user().replaceFirst("^system:node:", ""));
  }

  private Membership membership() {
    return new Membership(agentData.resolve("pki"), "", SystemTime.CLOCK); // reading needs no name
  }
}
