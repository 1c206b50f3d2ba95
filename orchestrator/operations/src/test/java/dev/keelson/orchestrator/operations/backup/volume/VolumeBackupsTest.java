package dev.keelson.orchestrator.operations.backup.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Against an API that stores objects by path, and whose agents finish each job at once. */
final class VolumeBackupsTest implements Transport {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private final Map<String, ObjectNode> objects = new TreeMap<>();
  private final List<Job> jobs = new ArrayList<>();
  private final RestClient client = new RestClient(this);
  private Instant now = START;
  private JobState.State outcome = JobState.State.DONE;
  private String message = "the disk is full";

  @Override
  public Answer send(Request request) {
    var path = request.target().replaceFirst("\\?.*", "");
    if (request.target().contains("?limit")) {
      var list = Yaml.object("{items: []}");
      objects.entrySet().stream().filter(each -> each.getKey().startsWith(path + "/"))
          .forEach(each -> list.withArrayProperty("items").add(each.getValue()));
      return new Answer(200, list);
    }
    if (request.method().equals("GET")) {
      return new Answer(objects.containsKey(path) ? 200 : 404,
          objects.getOrDefault(path, Yaml.object("{kind: Status, code: 404, reason: NotFound}")));
    }
    var body = Yaml.object(new String(request.body(), StandardCharsets.UTF_8));
    if (path.endsWith("/jobs")) {
      jobs.add(RecordJson.read(body, Job.class));
      return new Answer(200, RecordJson.write(new JobState(outcome, message, jobs.getLast().items().stream()
          .collect(Collectors.toMap(Item::volume, _ -> "%08d".formatted(jobs.size()))))));
    }
    ApiObject.of(body).editMetadata().setNamespace("kube-system");
    objects.put(request.method().equals("PUT") ? path : path + "/" + ApiObject.of(body).name(), body);
    return new Answer(200, body);
  }

  @Override
  public Flow open(Request request) {
    throw new UnsupportedOperationException();
  }

  private void put(String resource, ObjectNode object) {
    objects.put("/api/v1/" + resource + "/" + ApiObject.of(object).name(), object);
  }

  private void node(String name) {
    put("nodes", Yaml.object("{metadata: {name: " + name + ", annotations: {" + NodeCredentials.VERIFIABLE
        + ": 'true'}}, status: {conditions: [{type: Ready, status: 'True'}]}}"));
  }

  private PersistentVolume claim(String name, String node, String metadata) {
    put("persistentvolumeclaims", Yaml.object(
        "{metadata: {name: %1$s, namespace: shop, %2$s}, spec: {volumeName: pv-%1$s, storageClassName: of-%1$s}}"
            .formatted(name, metadata)));
    var volume = Yaml.object("""
        {metadata: {name: pv-%1$s, annotations: {pv.kubernetes.io/provisioned-by: local.keelson.dev}},
         spec: {claimRef: {namespace: shop, name: %1$s}, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
           nodeAffinity: {required: {nodeSelectorTerms: [
             {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%2$s]}]}]}}}}
        """.formatted(name, node));
    put("persistentvolumes", volume);
    return PersistentVolume.of(volume);
  }

  private void pod(String first, String second) {
    put("pods", Yaml.object("""
        {metadata: {name: %1$s%2$s, namespace: shop}, spec: {volumes: [
          {name: one, persistentVolumeClaim: {claimName: %1$s}}, {name: two, persistentVolumeClaim: {claimName: %2$s}}
        ]}}""".formatted(first, second)));
  }

  private static VolumeFlags flags(String... words) {
    return CommandLine.populateCommand(new VolumeFlags(), words);
  }

  private static VolumeSettings settings(String choices) {
    return flags(choices.replaceAll("(^| )", "$1--backup-volumes=").split(" ", -1))
        .or(flags("--backup-volumes-repository=/mnt/")).settings(Optional.empty(), new S3Flags()).orElseThrow();
  }

  private Optional<String> copy(String choices, Instant since) throws InterruptedException {
    now = now.plusSeconds(10);
    return new Copier(client, settings(choices), "me", () -> now, _ -> { }).run(since);
  }

  private String copied() {
    return jobs.stream().map(job -> job.items().toString().replace("pv-", "")).collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"all|[a][b]", "namespace:shop|[a][b]", "namespace:other|''", "class:of-b|[b]",
      "label:app=db,tier!=test|[a]", "label:tier class:of-a|[a][b]"})
  void choices_are_a_union_without_ephemeral_claims(String choices, String expected) throws Exception {
    node("n1");
    claim("a", "n1", "labels: {app: db}");
    claim("b", "n1", "labels: {app: db, tier: test}");
    claim("c", "n1", "ownerReferences: [{kind: Pod}]");
    assertEquals(Optional.empty(), copy(choices, Instant.MAX));
    assertEquals(expected, copied());
  }

  @ParameterizedTest
  @CsvSource({"=shop", "=label:", "=label:a in", "'=namespace:a,b'", "=class:", "-repository=mnt", "-repository=s3://"})
  void malformed_flags_are_refused(String end) {
    assertThrows(ParameterException.class, () -> flags("--backup-volumes" + end));
  }

  @ParameterizedTest
  @CsvSource({"s3://b, s3://b/volumes", "s3://b/p, s3://b/p/volumes", "s3://b/p/, s3://b/p/volumes"})
  void the_repository_is_required_unless_backups_are_uploaded(String folder, String base) {
    var s3 = CommandLine.populateCommand(
        new S3Flags(), "--backup-s3-endpoint=http://127.0.0.1", "--backup-s3-credentials-file=keys");
    var all = flags("--backup-volumes=all");
    assertEquals(base, all.settings(Optional.of(S3Url.parse(folder)), s3).orElseThrow().base());
    assertThrows(UserError.class, () -> all.settings(Optional.empty(), s3));
  }

  @Test
  void claims_that_pods_connect_are_one_job() throws Exception {
    node("n1");
    List.of("a", "b", "c", "d").forEach(name -> claim(name, "n1", ""));
    pod("a", "d");
    pod("c", "d");
    copy("all", Instant.MAX);
    assertEquals("[a, c, d][b]", copied());
  }

  @Test
  void the_catalog_has_the_labels_of_the_claim() throws Exception {
    node("n1");
    claim("a", "n1", "labels: {app: db}");
    copy("all", Instant.MAX);
    assertEquals(Map.of("app", "db"), new Catalog(client).all().getFirst().labels());
  }

  @Test
  void the_error_of_a_node_becomes_a_short_line_that_keeps_its_remedy() throws Exception {
    node("n1");
    claim("a", "n1", "");
    outcome = JobState.State.FAILED;
    message = "hook\n\033" + "x".repeat(100_000) + "; fix it";
    assertTrue(copy("all", Instant.MAX).orElseThrow().matches("shop/a: node n1: hook [x.]{1,1000}; fix it"));
  }

  @Test
  void a_retry_copies_only_what_was_lacking() throws Exception {
    node("n2");
    claim("a", "n1", "");
    claim("b", "n2", "");
    assertTrue(copy("all", START).orElseThrow().startsWith("shop/a: node n1 is not Ready"));
    node("n1");
    assertEquals(Optional.empty(), copy("all", START));
    assertEquals("[b][a]", copied());
  }

  @Test
  void old_snapshots_leave_the_catalog_only_when_they_are_forgotten_and_not_during_a_transfer() throws Exception {
    node("n1");
    var volume = claim("a", "n1", "");
    copy("all", Instant.MAX);
    copy("all", Instant.MAX);
    assertEquals(List.of("00000001"), jobs.getLast().items().getFirst().snapshots());
    var pruner = new Pruner(client, settings("all"), "me", _ -> { });
    put("persistentvolumes", Transfer.begin("t", new Transfer.Move(), "n1", "n2", "1").annotate(volume).tree());
    assertEquals(0, pruner.run(List.of(now)));
    assertTrue(copy("all", Instant.MAX).orElseThrow().contains("is being moved"));

    put("persistentvolumes", volume.tree());
    outcome = JobState.State.FAILED;
    assertEquals(0, pruner.run(List.of(now)));
    assertTrue(copy("all", Instant.MAX).orElseThrow().endsWith("the disk is full"));
    outcome = JobState.State.DONE;
    assertEquals(1, pruner.run(List.of(now)));
    assertEquals(List.of(new Copy("00000002", START.plusSeconds(20).toString(), "/mnt", "me", "n1", 1 << 30, false)),
        new Catalog(client).all().getFirst().copies());
  }

  @ParameterizedTest
  @CsvSource({"70, 70, 40 20", "70, 40, 20", "59, 39, ''", "39, 5, 40"})
  void each_retained_backup_keeps_the_owners_copy_before_it(int one, int other, String expired) {
    var copies = Stream.of(60, 50, 40, 20, 10).map(time -> new Copy("" + time, START.plusSeconds(time).toString(),
        "/mnt", time == 50 ? "other" : "me", "n1", 1, time == 10)).toList();
    assertEquals(expired, Pruner.expired(copies, "me", List.of(START.plusSeconds(one), START.plusSeconds(other)))
        .stream().map(Copy::snapshot).collect(Collectors.joining(" ")));
  }
}
