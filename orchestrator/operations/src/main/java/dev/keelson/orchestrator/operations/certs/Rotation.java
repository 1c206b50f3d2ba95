package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.pki.KeyRotation.Stage;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Advances the rotation of one key as far as is possible now. It never waits and keeps no state, so any server can
 * continue. Servers and nodes that are down do not block a rotation, but they block the retirement of the old key.
 */
record Rotation(RotatedKey key, KeyHandover handover, Path certDir, ApiClient client) {
  /**
   * The nodes that do not use the present keys.
   *
   * @param expected the nodes that should switch soon
   * @param absent the nodes that are not Ready, or that use a kubeconfig from the operator
   */
  private record Laggards(List<String> expected, List<String> absent) {}

  boolean hasBegun() throws IOException {
    return stage() != Stage.NONE;
  }

  /** Generates a new key, unless a rotation is in progress. */
  void begin() throws IOException {
    change(Stage.NONE, key.files()::trust);
  }

  /** Switches signing to the new key, and requests new certificates or tokens everywhere. */
  RotationProgress advance() throws IOException {
    // Read the stage first: if no server is behind afterwards, all have reached it.
    if (stage() == Stage.TRUSTING) {
      var waiting = waitForRunningServers();
      if (waiting.isPresent()) {
        return waiting.get();
      }
      var _ = key.publish(Stage.TRUSTING);
      change(Stage.TRUSTING, key.files()::sign);
    }
    return propagate(false);
  }

  /** Retires the old key; with {@code force}, also if servers or nodes depend on it. */
  RotationProgress finish(boolean force) throws IOException {
    var stage = stage();
    if (stage == Stage.TRUSTING) {
      throw Refusals.badRequest("the old key still signs: run \"keelson certs " + key.command() + "\" first");
    }
    if (stage == Stage.SIGNING) {
      var waiting = waitForRunningServers().or(() -> force ? Optional.empty() : waitForDependents());
      if (waiting.isPresent()) {
        return waiting.get();
      }
      change(Stage.SIGNING, key.files()::retire);
    }
    return propagate(force);
  }

  private Optional<RotationProgress> waitForDependents() {
    var servers = laggingServers(false);
    var nodes = annotateAndFindLaggards();
    if (!servers.isEmpty() || !nodes.absent().isEmpty()) {
      throw Refusals.badRequest("the old key is still needed by " + (servers.isEmpty()
          ? RotationProgress.listNames("node", nodes.absent()) : RotationProgress.listNames("server", servers))
          + ": start or remove what is down, or add --force, after which it may have to join again");
    }
    return RotationProgress.waiting("node", nodes.expected());
  }

  private RotationProgress propagate(boolean force) throws IOException {
    var stage = stage();
    var waiting = waitForRunningServers();
    if (waiting.isPresent()) {
      return waiting.get();
    }
    var notes = new ArrayList<>(key.publish(stage));
    var nodes = annotateAndFindLaggards();
    var servers = laggingServers(false);
    if (!force && !nodes.expected().isEmpty()) {
      return new RotationProgress(RotationProgress.listNames("node", nodes.expected()), notes);
    }
    if (!servers.isEmpty()) {
      notes.add("Not updated yet, because down: " + RotationProgress.listNames("server", servers) + ".");
    }
    if (!nodes.absent().isEmpty()) {
      notes.add("Not updated yet, because not Ready or started with --kubeconfig: "
          + RotationProgress.listNames("node", nodes.absent()) + ".");
    }
    return new RotationProgress("", notes);
  }

  private Stage stage() throws IOException {
    handover.catchUp();
    return key.files().stage(SharedKeyFiles.read(certDir));
  }

  private void change(Stage from, KeyHandover.Change step) throws IOException {
    handover.publish(files -> key.files().stage(files) == from ? step.of(files) : Map.of());
  }

  private Optional<RotationProgress> waitForRunningServers() {
    return RotationProgress.waiting("server", laggingServers(true));
  }

  private List<String> laggingServers(boolean connected) {
    return handover.laggingServers().stream().filter(server -> server.connected() == connected)
        .map(KeyHandover.Server::name).toList();
  }

  private Laggards annotateAndFindLaggards() {
    var id = key.id();
    var laggards = new Laggards(new ArrayList<>(), new ArrayList<>());
    for (var node : client.list(Node.TYPE, Selection.ALL, Rotation::trim)) {
      FieldPatches.annotate(client, node, key.nodes().wantedAnnotation(), id);
      var used = key.nodes().used(node);
      if (!used.equals(id)) {
        boolean isReady = node.status().isTrue("Ready");
        (isReady && !used.equals(NodeRotation.UNMANAGED) ? laggards.expected() : laggards.absent())
            .add(node.name());
      }
    }
    return laggards;
  }

  private static void trim(Node node) {
    node.editStatus().tree().retain(NodeStatus.CONDITIONS_FIELD);
    node.editMetadata().removeManagedFields();
  }
}
