package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Debian's PostgreSQL in a StatefulSet, and a client outside the cluster that records its acknowledged commits. */
final class Postgres implements AutoCloseable {
  static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  static final String CLAIM = "data-postgres-0";

  private static final String START = """
      #!/bin/sh -e
      PATH=$PGBIN:$PATH
      [ -e "$PGDATA" ] || { initdb --auth=trust --data-checksums; echo host all all all trust >>"$PGDATA/pg_hba.conf"; }
      exec postgres -h 0.0.0.0 -k /tmp -c jit=off -c shared_buffers=1MB
      """;

  @SuppressWarnings("InlineFormatString") // too long for that
  private static final String CREATE = """
      kubectl create service nodeport postgres --tcp=5432 --node-port=30432
      kubectl create -f - <<END
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: postgres}
      spec:
        serviceName: postgres
        selector: {matchLabels: {app: postgres}}
        template:
          metadata: {labels: {app: postgres}}
          spec:
            containers: [{name: postgres, image: "postgres:debian", volumeMounts: [{name: data, mountPath: /data}]}]
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}
      END
      """;

  /**
   * Keys are random, so that a later commit cannot stand in for a lost one. The checkpoints make a copy unusable that
   * is not of one moment.
   */
  @SuppressWarnings("InlineFormatString") // too long for that
  private static final String WRITE = """
      while [ -e "$0" ]; do
        timeout %d %s <<<'checkpoint; insert into commits default values returning id \\watch %s'
        sleep 0.2
      done
      """;

  private final Site site;
  private final Shell kubectl;
  private final String psql;
  private final Duration patience;
  private final Path log;
  private final Process client;
  private int forgotten;

  /**
   * @param hosts the nodes whose node ports the client tries, separated by commas
   * @param slowness how many times longer than on a real machine everything may take
   */
  record Settings(String storageClass, String size, String hosts, int slowness) {}

  Postgres(Site site) {
    this(site, site.machine(1), new Settings("local", "1Gi", "10.0.0.1", 1));
  }

  Postgres(Site site, Shell kubectl, Settings settings) {
    this.site = site;
    this.kubectl = kubectl;
    this.psql = "psql -XqAt 'host=%s port=30432 user=postgres connect_timeout=%d'"
        .formatted(settings.hosts, 1 + settings.slowness);
    this.patience = Duration.ofMinutes(3).multipliedBy(settings.slowness);
    kubectl.succeeds(CREATE.formatted(settings.storageClass, settings.size));
    kubectl.untilContains("ready to accept connections", "kubectl describe pod,pvc >&2; kubectl logs postgres-0");
    site.outside().until("", query("create extension if not exists amcheck;"
        + " create table if not exists commits (id uuid primary key default gen_random_uuid())"));
    log = site.share().resolve("commits");
    client = site.outside().start(log, "bash", "-c",
        WRITE.formatted(3 * settings.slowness, psql, 0.02 * settings.slowness), log.toString());
  }

  static void writeImage(Path archive) throws IOException {
    Path home;
    try (var versions = Files.list(VERSIONS)) {
      home = versions.filter(version -> Files.exists(version.resolve("bin/postgres"))).max(Comparator.naturalOrder())
          .orElseThrow();
    }
    var root = RootDirectory.debian().busybox(HostPrograms.program("busybox").orElseThrow())
        .copyInPlace(List.of(Path.of("/usr/share/postgresql/" + home.getFileName())))
        .copyInPlace(List.of(Path.of("/usr/share/zoneinfo/Etc")))
        .text("/etc/passwd", RootDirectory.FILE_MODE, "postgres:x:999:999::/tmp:/bin/sh\n")
        .text("/start", RootDirectory.EXECUTABLE_MODE, START);
    for (var file : List.of("bin/postgres", "bin/initdb", "lib/plpgsql.so", "lib/dict_snowball.so", "lib/amcheck.so")) {
      root.program(home.resolve(file).toString(), home.resolve(file));
    }
    var settings = new ImageSettings().env("PGBIN=" + home.resolve("bin")).env("PGDATA=/data/pg").env("TZ=Etc/UTC")
        .user("999:999").stopSignal("SIGINT").cmd("/start");
    try (var scratch = ScratchDirectory.temporary()) {
      var image = settings.build(List.of(root.toLayer(scratch)), scratch);
      ArchiveWriter.write(Map.of(ImageName.of("postgres:debian"), image), archive);
    }
  }

  /** Waits for a further commit, and returns the keys of all that were acknowledged. */
  List<String> awaitCommit() throws IOException {
    int before = acknowledged().size();
    Await.until("PostgreSQL commits", patience,
        () -> kubectl.run("kubectl describe pod postgres-0; kubectl logs --tail=30 postgres-0").toString(),
        () -> acknowledged().size() > before + 1);
    return acknowledged();
  }

  /** For a restore, which may lose the commits since the backup. */
  void forgetCommits() throws IOException {
    forgotten += acknowledged().size();
  }

  /** Also checks that the index agrees with the table. */
  void assertHas(List<String> keys) {
    site.outside().until("", query("select bt_index_check('commits_pkey', true)"));
    var lost = new HashSet<>(keys);
    site.outside().succeeds(query("select id from commits")).lines().forEach(lost::remove);
    assertEquals(Set.of(), lost, "acknowledged commits that are lost");
  }

  List<String> acknowledged() throws IOException {
    return Files.readAllLines(log).stream().filter(line -> line.matches("[-0-9a-f]{36}")).skip(forgotten).toList();
  }

  private String query(String sql) {
    return "timeout 60 " + psql + " -c \"" + sql + "\"";
  }

  @Override
  public void close() {
    client.destroy();
  }
}
