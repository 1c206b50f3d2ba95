package dev.keelson.orchestrator.operations.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of a transfer's state that nodes must not read, and that therefore is not in the volume's annotation. */
record TransferSecret(ApiClient client, String id) {
  private static final String NAMESPACE = "kube-system";
  private static final String LABEL = "keelson.dev/transfer";
  private static final String KEY = "transfer";

  /** Far longer than a command takes between writing the Secret and the annotation. */
  static final Duration UNUSED_MAX = Duration.ofMinutes(10);

  /**
   * What the Secret holds.
   *
   * @param token authorizes the stream of a move
   * @param group the ids of the transfers, by volume, that stop their pods and commit together
   * @param pods by name, the deleted pods that no controller would create again
   * @param labels the labels of the claim that a restore creates
   */
  record Content(String token, Repository repository, Map<String, String> group, Map<String, JsonNode> pods,
      Map<String, String> labels) {
    @Override
    public String toString() {
      return "pods " + pods.keySet();
    }
  }

  ObjectKey key() {
    return new ObjectKey(NAMESPACE, "keelson-transfer-" + id);
  }

  void create(Content content) {
    var secret = Secret.empty().setData(data(content));
    secret.editMetadata().setName(key().name()).editLabels().put(LABEL, id);
    client.createIfAbsent(Secret.TYPE, NAMESPACE, secret); // a killed command may have come this far
  }

  Optional<Content> read() {
    return client.find(Secret.TYPE, key()).map(TransferSecret::content);
  }

  Content require() {
    return read().orElseThrow(() -> new UserError("Secret " + key() + " was deleted; repeat the command"));
  }

  Map<String, JsonNode> pods() {
    return read().map(Content::pods).orElse(Map.of());
  }

  void save(Pod pod) {
    var secret = client.get(Secret.TYPE, key());
    var old = content(secret);
    var pods = new HashMap<>(old.pods());
    pods.put(pod.name(), pod.json());
    client.update(Secret.TYPE,
        secret.copy().setData(data(new Content(old.token(), old.repository(), old.group(), pods, old.labels()))));
  }

  void delete() {
    client.deleteIfExists(Secret.TYPE, key(), Deletion.defaults());
  }

  /** Deletes the Secrets of commands that were killed before they had started their transfer. */
  static void deleteUnused(ApiClient client, Instant now) {
    var secrets = client.list(Secret.TYPE, new Selection(NAMESPACE, LABEL, ""));
    if (secrets.isEmpty()) {
      return;
    }
    var used = client.list(PersistentVolume.TYPE, Selection.ALL).stream()
        .flatMap(volume -> Transfer.running(volume).stream()).map(Transfer::id).collect(Collectors.toSet());
    for (var secret : secrets) {
      var created = Instant.parse(secret.metadata().creationTimestampText());
      if (!used.contains(secret.label(LABEL)) && created.plus(UNUSED_MAX).isBefore(now)) {
        new TransferSecret(client, secret.label(LABEL)).delete();
      }
    }
  }

  private static Map<String, byte[]> data(Content content) {
    return Map.of(KEY, RecordJson.write(content).toString().getBytes(UTF_8));
  }

  private static Content content(Secret secret) {
    return RecordJson.parse(new String(secret.data().getOrZero(KEY), UTF_8), Content.class);
  }
}
