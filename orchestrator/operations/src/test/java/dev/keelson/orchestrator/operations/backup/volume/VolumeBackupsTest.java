package dev.keelson.orchestrator.operations.backup.volume;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.status.VolumeFindings;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private final Set<String> gone = new HashSet<>();
  private String reread = "";
  private String mountPoint = "";
  private long revision = 1;

  @Override
  public Response send(Request request) {
    var path = request.target().replaceFirst("\\?.*", "");
    if (request.target().contains("?limit")) {
      var list = Yaml.object("{items: [], metadata: {resourceVersion: '" + revision + "'}}");
      objects.entrySet().stream().filter(each -> each.getKey().matches(path + "/[^/]+"))
          .forEach(each -> list.withArrayProperty("items").add(each.getValue()));
      return new Response(200, list);
    }
    if (request.method().equals("GET")) {
      return new Response(objects.containsKey(path) ? 200 : 404,
          objects.getOrDefault(path, Yaml.object("{kind: Status, code: 404, reason: NotFound}")));
    }
    var body = Yaml.object(new String(request.body(), StandardCharsets.UTF_8));
    if (path.endsWith("/jobs")) {
      jobs.add(RecordJson.read(body, Job.class));
      var results = new TreeMap<>(Map.of("mountPoint", mountPoint));
      jobs.getLast().items().forEach(item -> results.put(item.volume(), result(item)));
      return new Response(200, RecordJson.write(new JobState(outcome, message, results)));
    }
    revision++;
    ApiObject.of(body).editMetadata().setNamespace("kube-system");
    objects.put(request.method().equals("PUT") ? path : path + "/" + ApiObject.of(body).name(), body);
    return new Response(200, body);
  }

  private String result(JobItem item) {
    return jobs.getLast().kind() == Job.Kind.BACKUP ? "%08d".formatted(jobs.size()) : RecordJson.write(new CheckResult(
        item.snapshots().stream().filter(id -> !gone.contains(id)).toList(), "", reread, false)).toString();
  }

  @Override
  public StreamingResponse open(Request request) {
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
    return new Copier(client, settings(choices), new VolumeBackups.CopyRequest("me", "attempt", new Moment(since, 0)),
        () -> now, _ -> { }).run();
  }

  private record Pruned(int deleted, Optional<String> loss) {}

  private Pruned prune(Moment... retained) throws Exception {
    var series = new VolumeBackups.Series("me", List.of(retained), Duration.ofHours(6));
    var checked = new Checker(client, settings("all"), series, _ -> { }).run();
    return new Pruned(new Pruner(client, settings("all"), series, _ -> { }).run(checked), checked.loss());
  }

  /** Of a backup that began at the start, and is taken now. */
  private Manifest manifest() {
    return new Manifest("", "", now.toString(), revision, "", "", "manual", "", START.getEpochSecond(),
        Manifest.ownerId("me"));
  }

  private BackupRecord record() {
    return new Catalog(client).all().getFirst();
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
    put("persistentvolumes", Transfer.begin("t", new Transfer.Move(), "n1", "n2", "1").annotate(volume).tree());
    assertEquals(0, prune().deleted());
    assertTrue(copy("all", Instant.MAX).orElseThrow().contains("is being moved"));

    var cleaningUp = Transfer.begin("t", new Transfer.Move(), "n2", "n1", "1").inPhase(Transfer.Phase.RELEASING);
    put("persistentvolumes", cleaningUp.annotate(volume).tree());
    outcome = JobState.State.FAILED;
    assertEquals(0, prune().deleted());
    assertTrue(copy("all", Instant.MAX).orElseThrow().endsWith("the disk is full"));
    outcome = JobState.State.DONE;
    assertEquals(1, prune().deleted());
    assertEquals(new BackupCopy("00000002", START.plusSeconds(20).toString(), "/mnt", "me", "n1",
        1 << 30, false, 3, null),
        record().copies().getFirst());
    assertEquals(1, record().copies().size());
  }

  @Test
  void a_lost_snapshot_is_reported_once_and_shown_until_it_is_replaced() throws Exception {
    node("n1");
    claim("a", "n1", "");
    copy("all", Instant.MAX);
    copy("all", Instant.MAX);
    gone.add("00000002");
    assertTrue(prune().loss().orElseThrow().startsWith("shop/a: snapshot 00000002 of "));
    assertEquals(new Pruned(0, Optional.empty()), prune());
    assertTrue(record().audit("/mnt").problem().endsWith("it is missing from /mnt/pv-a"));
    assertEquals(List.of("1/120", "2/120"), jobs.stream().filter(job -> job.kind() == Job.Kind.CHECK)
        .map(job -> job.items().getFirst().handling().read()).toList());

    copy("all", START); // does not reuse the lost one
    assertEquals(new Pruned(2, Optional.empty()), prune());
    assertEquals("", record().audit("/mnt").problem());
  }

  @Test
  void what_verify_finds_fails_it_and_is_read_again_by_the_next_backup() throws Exception {
    node("n1");
    claim("a", "n1", "");
    copy("all", Instant.MAX);
    var saved = new SavedVolumes(List.of(record()), Set.of("pv-a"), Optional.empty());
    var verifier = new Verifier(client, new S3Flags(), Duration.ofHours(1), _ -> { });
    var before = Map.copyOf(objects);
    verifier.run(manifest(), saved, Verifier.Depth.RESTORE);
    assertEquals(Job.Kind.REHEARSE, jobs.getLast().kind());
    assertEquals(before, objects);
    outcome = JobState.State.FAILED;
    assertThrows(UserError.class, () -> verifier.run(manifest(), saved, Verifier.Depth.READ));

    outcome = JobState.State.DONE;
    gone.add("00000001");
    reread = "7/256";
    assertThrows(UserError.class, () -> verifier.run(manifest(), saved, Verifier.Depth.READ));
    assertEquals(List.of("00000001"), record().audit("/mnt").lost());
    copy("all", Instant.MAX);
    assertEquals(new RepositoryOptions(List.of("00000001"), "attempt", "7/256", true),
        jobs.getLast().items().getFirst().handling());
  }

  @Test
  void namespaces_take_turns() throws Exception {
    node("n1");
    List.of("a", "b").forEach(name -> claim(name, "n1", ""));
    claim("c", "n1", "").editSpec().editClaimRef().setNamespace("web");
    ApiObject.of(requireNonNull(objects.get("/api/v1/persistentvolumeclaims/c"))).editMetadata().setNamespace("web");
    copy("all", Instant.MAX);
    assertEquals("[a][c][b]", copied());
  }

  @Test
  void a_volume_that_never_finishes_is_given_up() throws Exception {
    node("n1");
    claim("a", "n1", "");
    outcome = JobState.State.RUNNING;
    var all = settings("all");
    var round = new VolumeBackups.CopyRequest("me", "", Moment.END);
    var settings = new VolumeSettings(all.choices(), all.base(), all.s3(), Duration.ofNanos(1));
    assertTrue(new Copier(client, settings, round, () -> now, _ -> { }).run().orElseThrow()
        .contains("raise --backup-volumes-timeout"));
  }

  @Test
  void verify_takes_the_backups_own_copy_when_another_server_has_pruned_a_newer_one() throws Exception {
    node("n1");
    var volume = claim("a", "n1", "");
    copy("all", Instant.MAX);
    var catalog = new Catalog(client);
    catalog.add(volume, Map.of(), new BackupCopy("0000000b", now.toString(), "/mnt", "other", "n1", 1, false));
    var saved = new SavedVolumes(List.of(record()), Set.of("pv-a"), Optional.empty());
    catalog.remove("pv-a", Set.of("0000000b"));
    gone.add("0000000b");
    new Verifier(client, new S3Flags(), Duration.ofHours(1), _ -> { }).run(manifest(), saved, Verifier.Depth.READ);
    assertEquals(List.of("00000001"), jobs.getLast().items().getFirst().snapshots());
  }

  @Test
  void the_mount_of_one_node_is_expected_of_the_next() throws Exception {
    node("n1");
    node("n2");
    claim("a", "n1", "");
    claim("b", "n2", "");
    mountPoint = "/mnt";
    copy("all", Instant.MAX);
    copy("class:of-b", Instant.MAX);
    assertEquals(List.of("", "/mnt", "/mnt"),
        jobs.stream().map(job -> job.items().getFirst().handling().mount()).toList());
  }

  @Test
  void no_catalogued_snapshot_is_taken_for_a_leftover() throws Exception {
    node("n1");
    var volume = claim("a", "n1", "");
    var _ = new Catalog(client).password("pv-a");
    new Catalog(client).add(volume, Map.of(), new BackupCopy("0000000b", now.toString(), "/old", "me", "n1", 1, false));
    copy("all", Instant.MAX);
    assertEquals(List.of("0000000b"), jobs.getLast().items().getFirst().handling().elsewhere());
    put("namespaces/kube-system/configmaps", Yaml.object("{metadata: {name: keelson-volume-pv-a}, data: {record: x}}"));
    assertTrue(copy("all", Instant.MAX).orElseThrow().contains("is malformed"));
    assertEquals(1, jobs.size());
  }

  @ParameterizedTest
  @CsvSource({"true, node n1: the disk is full", "false, upgrade the agent of node n1"})
  void a_check_without_a_verdict_is_recorded_until_one_has_it(boolean isUpgraded, String cause) throws Exception {
    node("n1");
    claim("a", "n1", "");
    copy("all", Instant.MAX);
    objects.put("/api/v1/nodes/n1/proxy/volumes", Yaml.object("adoptsAndChecks: " + isUpgraded));
    outcome = JobState.State.FAILED;
    prune();
    outcome = JobState.State.DONE;
    copy("all", Instant.MAX);
    assertEquals(RepositoryHealth.NONE.notChecked(cause, !isUpgraded), record().audit("/mnt"));
    prune();
    assertEquals("", record().audit("/mnt").unchecked());
  }

  private String status() {
    var report = new Report(now);
    var volumes = client.list(PersistentVolume.TYPE, Selection.ALL).stream().map(PersistentVolume::copy).toList();
    volumes.forEach(volume -> volume.editStatus().setPhase(PersistentVolumePhase.BOUND));
    var view = new ServerView("", Yaml.object("members: [{report: {backup: {volumesRepository: /mnt}}}]"));
    VolumeFindings.add(report, view, volumes, new Catalog(client).all());
    return report.list("problems").toString();
  }

  @ParameterizedTest
  @CsvSource({"DONE, it is missing from /mnt/pv-a", "FAILED, were not checked"})
  void a_finding_outlasts_the_backups_and_checks_of_another_repository(JobState.State check, String finding)
      throws Exception {
    node("n1");
    claim("a", "n1", "");
    copy("all", Instant.MAX);
    objects.put("/api/v1/nodes/n1/proxy/volumes", Yaml.object("adoptsAndChecks: true"));
    gone.add("00000001");
    outcome = check;
    reread = "7/256";
    prune();
    outcome = JobState.State.DONE;
    reread = "";

    var all = settings("all");
    var other = new VolumeSettings(all.choices(), "/other", all.s3(), all.timeout());
    new Copier(client, other, new VolumeBackups.CopyRequest("other", "", Moment.END), () -> now, _ -> { }).run();
    var read = jobs.getLast().items().getFirst().handling().read();
    new Checker(client, other, new VolumeBackups.Series("other", List.of(), Duration.ofHours(6)), _ -> { }).run();
    assertTrue(status().contains(finding), this::status);
    assertEquals("", read);
    assertEquals("1/120", jobs.getLast().items().getFirst().handling().read());
    copy("all", Instant.MAX);
    assertEquals(check == JobState.State.DONE ? "7/256" : "", jobs.getLast().items().getFirst().handling().read());
  }

  @Test
  void a_cause_is_given_for_its_own_claims_and_the_other_failed_ones_are_counted() throws Exception {
    claim("a", "n1", "");
    claim("b", "n1", "");
    var first = "shop/a, shop/b: node n1 is not Ready; start it, or restore its volumes on another node";
    assertEquals(Optional.of(first), copy("all", Instant.MAX));
    claim("c", "n2", "");
    assertEquals(Optional.of(first + " (1 more failed for another cause, which is in the log: shop/c)"),
        copy("all", Instant.MAX));
    IntStream.range(10, 40).forEach(number -> claim("d" + number, "n" + number, ""));
    var text = copy("all", Instant.MAX).orElseThrow();
    assertTrue(text.startsWith(first + " (31 more failed for other causes") && text.endsWith("d18 and 21 more)"), text);
  }
}
