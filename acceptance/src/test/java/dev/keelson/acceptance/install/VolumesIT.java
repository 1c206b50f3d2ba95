package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.VolumeCluster.MACHINES;
import static dev.keelson.acceptance.install.VolumeCluster.REPOSITORIES;
import static dev.keelson.acceptance.install.VolumeCluster.VOLUMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.install.KilledMove.Step;
import dev.keelson.acceptance.install.KilledMove.Victim;
import dev.keelson.acceptance.kube.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups, restores, moves and sizes of local volumes. Each test can run alone; the last destroys the cluster. */
@Tag("volumes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class VolumesIT {
  private static final int WITH_POSTGRES = Order.DEFAULT + 1;

  /** The links lead to /root/outside, which each machine has. */
  private static final String ODD_CONTENT = """
      mkdir -p dir/empty; echo text >dir/file; ln dir/file hard
      chown 1234:5678 hard; chmod 4750 hard; setfattr -n user.colour -v blue hard; touch -d @1000000000.123456789 hard
      truncate -s 32M sparse; echo end >>sparse
      mkfifo fifo; mknod device c 1 5
      ln -s /root/outside absolute; ln -s ../../../../../../../root/outside/file relative; ln -s loop loop
      for name in --delete $'new\\nline' $'\\xff\\xfe' '$(false) *' 'back\\slash' ' '; do echo odd >"./$name"; done
      chown 12:34 .; chmod 2775 .
      """;

  private static final String DESCRIBE = """
      { stat --printf '%a %u:%g\\0' .
        find . -mindepth 1 -printf '%p %y %m %U:%G %n %l %T@\\0'
        find . -type f -exec sha256sum -z {} +
      } | sort -z | cat -v | sed 's/\\^@/\\n/g'
      getfattr -hRP -d . | sort
      """;

  private Site site;
  private VolumeCluster cluster;
  private Shell server;
  private @Nullable Postgres postgres;

  @BeforeAll
  void start() throws IOException {
    Site.assumePossible();
    assumeTrue(Files.isDirectory(Postgres.VERSIONS), "the package postgresql is not installed");
    site = Site.inNamespaces("volumes", Duration.ofMinutes(5));
    cluster = new VolumeCluster(site);
    server = cluster.server();
  }

  @AfterAll
  void stop() {
    if (postgres != null) {
      postgres.close();
    }
    if (site != null) {
      site.close();
    }
  }

  @BeforeEach
  void awaitAgents() {
    MACHINES.forEach(cluster::awaitAgent);
    server.succeeds("kubectl delete pods,pvc -l claim --wait=false");
  }

  private static String save(String claim) {
    return "keelson backup save --backup-volumes=label:claim=" + claim + " --backup-volumes-repository=" + REPOSITORIES;
  }

  /** A script that prints one column of the claim's backups, newest first. */
  private static String backups(String claim, int column) {
    return "keelson volumes backups " + claim + " | awk 'NR > 1 { print $" + column + " }'";
  }

  @Test
  void odd_content_survives_backup_move_and_restore_and_its_links_are_not_followed() {
    MACHINES.forEach(number -> site.machine(number).succeeds("mkdir outside; hostname >outside/file"));
    var outside = describeOutside();
    cluster.create("odd", "local", 2);
    var content = cluster.in("odd").succeeds(ODD_CONTENT + DESCRIBE);

    server.succeeds(save("odd"));
    assertEquals(content, cluster.in("odd").succeeds(DESCRIBE), "after the backup");
    assertEquals(content,
        cluster.withRestic("odd").succeeds("restic restore latest --target plain >&2; cd plain/data\n" + DESCRIBE));

    server.succeeds("keelson volumes move odd m3");
    cluster.awaitPod("odd", 3);
    cluster.awaitOnlyCopy("odd", 3);
    assertEquals(content, cluster.in("odd").succeeds(DESCRIBE), "after the move");
    cluster.in("odd").succeeds("test $(stat -c %b sparse) -lt 2048");

    // A restore over the present content would write dir/file through this link.
    cluster.in("odd").succeeds("rm -r dir; ln -s /root/outside dir");
    server.succeeds("keelson volumes restore odd");
    assertEquals(content, cluster.in("odd").succeeds(DESCRIBE), "after the restore");
    assertEquals(outside, describeOutside());
  }

  private List<String> describeOutside() {
    return MACHINES.stream().map(number -> site.machine(number).succeeds("cd outside\n" + DESCRIBE)).toList();
  }

  @Test
  void a_claim_is_restored_to_a_time_or_into_a_new_claim() {
    cluster.create("notes", "local", 2);
    server.untilContains("default/notes: no backup", "keelson status || true");
    for (var text : List.of("first", "second")) {
      cluster.in("notes").succeeds("echo " + text + " >note");
      server.succeeds(save("notes"));
    }
    server.untilContains("default/notes: backed up", "keelson status || true");
    cluster.in("notes").succeeds("echo third >note");

    server.succeeds("keelson volumes restore notes --to=copy --node=m1");
    cluster.createPod("copy");
    cluster.awaitPod("copy", 1);
    assertEquals("second\nthird\n", server.succeeds("for p in copy notes; do kubectl exec $p -- cat /data/note; done"));

    server.succeeds("kubectl label pvc copy --overwrite claim=copy");
    server.succeeds("keelson volumes restore notes --time=$(" + backups("notes", 1) + " | tail -n 1)");
    server.until("first", "kubectl exec notes -- cat /data/note");
    var aside = server.succeeds("keelson volumes | sed -n 's/^Set aside on m2: //p' | grep " + cluster.volume("notes"));
    assertEquals("third\n", site.machine(2).succeeds("cat " + aside.strip() + "/note"));
  }

  @Test
  void a_claim_that_was_created_again_is_restored_only_after_a_choice() {
    cluster.create("anew", "local", 2);
    cluster.in("anew").succeeds("echo first >note");
    server.succeeds(save("anew") + "; kubectl delete pod,pvc anew");
    cluster.create("anew", "local", 2);
    server.succeeds(save("anew"));

    server.refuses("for the backup of a deleted claim", "keelson volumes restore anew");
    server.succeeds("keelson volumes restore anew --time=$(" + backups("anew", 1) + " | tail -n 1)");
    server.until("first", "kubectl exec anew -- cat /data/note");
    server.untilContains("SetAside", "keelson volumes | grep 'default/anew .*B'");
    server.succeeds(save("anew") + "; keelson volumes restore anew");
  }

  @Test
  void a_restore_of_the_cluster_names_a_volume_that_has_moved_since() {
    cluster.create("moved", "local", 2);
    server.succeeds(save("moved") + " before-move.backup; keelson volumes move moved m3");
    cluster.awaitPod("moved", 3);
    cluster.in("moved").succeeds("echo newer >note");

    server.refuses("default/moved --from-copy=m3", "keelson restore before-move.backup");
    server.succeeds("keelson volumes restore moved --from-copy=m3");
    server.until("newer", "kubectl exec moved -- cat /data/note");
    cluster.awaitOnlyCopy("moved", 3);
  }

  @Test
  void a_sized_claim_is_expanded_under_a_deployment() {
    cluster.createClaim("grown", "local-sized", "64Mi");
    server.succeeds("""
        kubectl apply -f - <<END
        ---
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: grown}, spec: {selector: {matchLabels: {app: grown}},
          template: {metadata: {labels: {app: grown}}, spec: {terminationGracePeriodSeconds: 5,
            containers: [{name: c, image: "busybox:1.36", command: [sleep, 1d],
              volumeMounts: [{name: d, mountPath: /d}]}],
            volumes: [{name: d, persistentVolumeClaim: {claimName: grown}}]}}}}
        END
        kubectl rollout status deployment grown""");
    cluster.createClaim("grown", "local-sized", "128Mi");
    server.untilContains("VolumeResize", "kubectl get events --field-selector=involvedObject.name=grown");
    server.succeeds("kubectl delete pod -l app=grown");
    server.until("128Mi", "kubectl get pvc grown -o jsonpath='{.status.capacity.storage}'");
    server.succeeds("kubectl delete deployment grown");
  }

  /** The pod appends to the first and the last file in turn. restic reads 500 others between them. */
  @ParameterizedTest(name = "on m{0}")
  @ValueSource(ints = {2, 3})
  void a_backup_of_a_busy_volume_is_of_one_moment_between_its_hooks(int node) {
    var claim = "busy-" + node;
    cluster.create(claim, "local", node);
    cluster.in(claim).succeeds("head -c 20000000 /dev/urandom | split -b 40000 - m");
    server.succeeds("""
        kubectl annotate pod %s pre.hook.backup.velero.io/command='["sh", "-c", "echo pre >>/data/hooks"]' \\
          post.hook.backup.velero.io/command='["sh", "-c", "echo post >>/data/hooks"]'
        kubectl exec %1$s -- sh -c 'cd /data; exec </dev/null >/dev/null 2>&1
          while :; do echo >>a; touch m*; echo >>z; usleep 5000; done &'
        """.formatted(claim));
    cluster.in(claim).until("", "test -s z");

    server.succeeds(save(claim));

    assertEquals("pre\n", cluster.withRestic(claim).succeeds("""
        restic restore latest --target %s >&2; cd %1$s/data
        wc -l a z >&2; [[ $(($(wc -l <a) - $(wc -l <z))) == [01] ]]
        cat hooks""".formatted(claim)));
    assertEquals("pre\npost\n", cluster.in(claim).succeeds("rm z; cat hooks"));
    cluster.in(claim).until("", "test -s z");
  }

  @Test
  void a_failure_names_its_cause_and_changes_nothing() {
    cluster.create("kept", "local", 2);
    var state = backups("kept", 2) + "; kubectl get pod kept -o jsonpath='{..containerID}'"
        + "; kubectl exec kept -- cat /data/note";
    server.succeeds("kubectl exec kept -- touch /data/note; " + save("kept"));
    cluster.in("kept").succeeds("echo newer >note");
    var before = server.succeeds(state);

    during(2, "mv /usr/bin/restic .", "mv restic /usr/bin",
        () -> server.refuses("install the package restic", save("kept")));
    during(3, "fallocate -l $(($(df --output=avail -k %s | tail -n 1) - 100000))K %1$s/fill".formatted(VOLUMES),
        "rm " + VOLUMES + "/fill", () -> server.refuses("; free ", "keelson volumes move kept m3"));
    site.share("credentials", "aws_access_key_id = a\naws_secret_access_key = b\n");
    server.refuses("cannot reach http://10.0.0.254:9", save("kept").replace(REPOSITORIES, "s3://backups/volumes")
        + " --backup-s3-endpoint=http://10.0.0.254:9 --backup-s3-credentials-file=/mnt/credentials");
    cluster.withRestic("kept").succeeds("echo other >password; restic key passwd --new-password-file password");
    server.refuses("wrong password", "keelson volumes restore kept");
    server.refuses("wrong password", save("kept"));

    assertEquals(before, server.succeeds(state));
    cluster.awaitOnlyCopy("kept", 2);
  }

  @Test
  void a_vanished_repository_fails_the_backup_and_a_damaged_one_heals() {
    cluster.create("frail", "local", 2);
    var sum = cluster.in("frail").succeeds("head -c 3000000 /dev/urandom >file; sha256sum file");
    server.succeeds(save("frail"));
    var repository = REPOSITORIES + "/" + cluster.volume("frail");

    during(1, "mv %s %1$s.away".formatted(repository), "mv %s.away %1$s".formatted(repository), () -> {
      server.refuses("has vanished", save("frail"));
      server.untilContains("default/frail is lost", "keelson status || true");
      assertEquals("Lost\n", server.succeeds("keelson volumes backups frail | awk 'NR == 2 { print $NF }'"));
    });
    server.succeeds(save("frail"));

    server.succeeds("find " + repository + "/data -type f -size +1M -delete");
    assertTrue(server.run("keelson backup verify").out().matches("(?s).*default/frail: snapshot [^\n]* is damaged.*"));
    server.succeeds(save("frail"));
    assertTrue(server.succeeds("keelson backup rehearse").contains("matches its checksums"));
    server.untilContains("the last rehearsal succeeded", "keelson status || true");
    server.succeeds("keelson volumes restore frail");
    assertEquals(sum, cluster.in("frail").succeeds("sha256sum file"));
  }

  @Test
  void an_agent_starts_while_a_post_hook_waits_and_the_next_backup_forgets_the_killed_one() {
    cluster.create("hooked", "local", 2);
    server.succeeds("""
        kubectl annotate pod hooked post.hook.backup.velero.io/timeout=1000h \\
          post.hook.backup.velero.io/command='["sh", "-c", "cd /data; touch began; until [ -e go ]; do sleep 1; done"]'
        systemd-run --collect --unit=hooked\s""" + save("hooked"));
    cluster.in("hooked").until("", "test -e began");
    server.succeeds("systemctl kill --signal=KILL hooked");
    site.machine(2).succeeds("systemctl restart keelson-agent");
    cluster.awaitAgent(2);

    cluster.in("hooked").succeeds("touch go");
    server.succeeds(save("hooked"));
    assertEquals("1\n", cluster.withRestic("hooked").succeeds("restic --no-lock list snapshots | wc -l"));
  }

  /** The pod ignores SIGTERM, so its grace period keeps the move from its commit. */
  @Test
  void a_cancelled_move_leaves_the_volume_and_its_pod_on_their_node() {
    cluster.create("stays", "local", 2);
    cluster.in("stays").succeeds("echo text >note");
    server.succeeds("""
        kubectl apply view-last-applied pod stays | sed 's/PeriodSeconds: 1$/PeriodSeconds: 600/' >stays.yaml
        kubectl delete pod stays; kubectl create -f stays.yaml""");
    cluster.awaitPod("stays", 2);

    server.succeeds("systemd-run --collect keelson volumes move stays m3");
    server.untilContains("Terminating", "kubectl get pod stays");
    server.succeeds("systemd-run --collect keelson volumes cancel stays");
    var transfer = "kubectl get pv " + cluster.volume("stays") + " -o yaml";
    server.untilContains("ABORTING", transfer);
    server.succeeds("kubectl delete pod stays --grace-period=1 --wait=false");

    server.untilContains("FAILED", transfer);
    server.until("text", "kubectl exec stays -- cat /data/note");
    cluster.awaitOnlyCopy("stays", 2);
    server.succeeds("kubectl delete pod stays --grace-period=1");
  }

  @Test
  void a_volume_of_a_silent_node_fails_the_backup_and_is_restored_elsewhere() {
    cluster.create("away", "local", 2);
    cluster.in("away").succeeds("echo saved >note");
    server.succeeds(save("away"));
    cluster.in("away").succeeds("echo newer >note");

    during(2, "systemctl stop keelson-agent", "systemctl start keelson-agent", () -> {
      server.untilContains("NotReady", "kubectl get node m2");
      server.refuses("lacks the data of default/away", save("away"));
      assertTrue(server.succeeds("keelson backup list").contains("incomplete"));
      server.succeeds("keelson volumes restore away --node=m3");
      server.until("saved", "kubectl exec away -- cat /data/note");
    });

    site.machine(2).until("newer", "cat " + VOLUMES + "/.replaced/" + cluster.volume("away") + ".*/note");
  }

  private void during(int machine, String begin, String end, Runnable steps) {
    site.machine(machine).succeeds(begin);
    try {
      steps.run();
    } finally {
      site.machine(machine).succeeds(end);
    }
  }

  @Test
  void scheduled_backups_include_volumes_and_forget_old_snapshots() {
    cluster.create("timed", "local", 2);
    cluster.in("timed").succeeds("echo text >note");
    site.share("backup.yaml", """
        backup-interval: 10s
        backup-keep: 1
        backup-volumes: ["label:claim=timed"]
        backup-volumes-repository: %s
        """.formatted(REPOSITORIES));
    var file = "/etc/keelson/config.yaml.d/backup.yaml";
    var restart = "; systemctl restart keelson-server";
    during(1, "install -D /mnt/backup.yaml " + file + restart, "rm " + file + restart, () -> {
      server.until("", backups("timed", 2) + " | tail -n 1 | grep . >first");
      var restic = cluster.withRestic("timed");
      restic.until("", "restic --no-lock list snapshots >left; test -s left; ! grep -f first left");
      restic.until("text", "restic --no-lock dump latest /data/note");
    });
  }

  @Test
  void a_sized_claim_is_limited_moved_and_expanded() {
    var write = "kubectl exec sized -- dd if=/dev/urandom of=/data/large bs=1M count=%d conv=fsync 2>&1";
    cluster.create("sized", "local-sized", 2);
    server.succeeds("kubectl exec sized -- sh -c 'echo text >/data/note'");
    assertTrue(server.run(write.formatted(70)).out().contains("No space left"));

    server.succeeds("keelson volumes move sized m1");
    cluster.awaitPod("sized", 1);
    cluster.awaitOnlyCopy("sized", 1);
    assertTrue(server.run(write.formatted(70)).out().contains("No space left"));

    // Without CAP_SYS_RESOURCE, which a container may lack, ext4 grows only while no pod uses it.
    server.succeeds("kubectl delete pod sized");
    cluster.createClaim("sized", "local-sized", "128Mi");
    server.until("128Mi", "kubectl get pvc sized -o jsonpath='{.status.capacity.storage}'");
    cluster.createPod("sized");
    server.until("text", "kubectl exec sized -- cat /data/note");
    server.succeeds(write.formatted(70));

    cluster.createClaim("huge", "local-sized", "1Pi");
    cluster.createPod("huge");
    server.untilContains("enough free storage", "kubectl get pod huge -o jsonpath='{.status.conditions}'");
  }

  @Test
  void a_sized_claim_survives_a_power_cut_and_keeps_its_limit_in_a_restore() {
    cluster.create("image", "local-sized", 2);
    cluster.in("image").succeeds("echo saved >note; sync -f .");
    cluster.crash(2);
    server.until("saved", "kubectl exec image -- cat /data/note");

    server.succeeds(save("image") + "; kubectl exec image -- rm /data/note; keelson volumes restore image");
    server.until("saved", "kubectl exec image -- cat /data/note");
    cluster.in("image").refuses("No space left", "fallocate -l 70M large");
  }

  @Test
  void a_pod_that_has_completed_delays_neither_a_backup_nor_a_move() {
    cluster.createClaim("done", "local", "64Mi");
    server.succeeds(VolumeCluster.applyPod("done").replace("sleep, 1d", "touch, /data/result")
        .replace("terminationGracePeriodSeconds: 1", "restartPolicy: Never"));
    server.untilContains("Completed", "kubectl get pod done");
    server.succeeds(save("done") + "; keelson volumes move done m" + (cluster.nodeOf("done") % MACHINES.size() + 1));
    assertEquals("result\n", cluster.in("done").succeeds("ls"));
  }

  /** Started by the first test that needs it, on m2 or m3. */
  private Postgres postgres() {
    var running = postgres;
    if (running == null) {
      server.succeeds("kubectl cordon m1");
      running = new Postgres(site);
      postgres = running;
      server.succeeds("kubectl uncordon m1");
    }
    return running;
  }

  @ParameterizedTest
  @Order(WITH_POSTGRES)
  @CsvSource({"COPYING, TARGET", "STOPPING, SERVER", "SEALED, SOURCE", "COMMITTED, TARGET", "RELEASING, SOURCE"})
  void a_kill_during_a_move_leaves_one_copy_with_every_commit(Step step, Victim victim) throws IOException {
    var database = postgres();
    database.awaitCommit();
    new KilledMove(step, victim).play(site, cluster, Postgres.CLAIM);
    database.assertHas(database.awaitCommit());
  }

  @ParameterizedTest
  @Tag("soak")
  @Order(WITH_POSTGRES)
  @EnumSource
  void each_process_may_be_killed_at_each_step_of_a_move(Step step) throws IOException {
    for (var victim : Victim.values()) {
      awaitAgents();
      a_kill_during_a_move_leaves_one_copy_with_every_commit(step, victim);
    }
  }

  @Test
  @Order(WITH_POSTGRES + 1)
  void postgres_survives_the_loss_of_all_machines_and_moves_under_load() throws IOException {
    assumeTrue(SeaweedFs.program().isPresent(), "SeaweedFS is not installed; ./dev test installs it with micromamba");
    var database = postgres();
    try (var s3 = SeaweedFs.start(site.share().resolve("weed"), "backups", site.outside().prefix(), "10.0.0.254")) {
      var flags = " --backup-s3-endpoint=" + s3.endpoint() + " --backup-s3-credentials-file=/mnt/weed/credentials";
      server.succeeds("kubectl delete pods,pvc -l claim; cp /var/lib/keelson/pki/server-token /mnt");
      var saved = database.awaitCommit();
      var name = server.succeeds("keelson backup save --backup-volumes=namespace:default --backup-s3-url=s3://backups/a"
          + flags + " | sed -n '$s,.*/,,p'").strip();
      database.awaitCommit();

      MACHINES.forEach(site::cutPower);
      MACHINES.forEach(site::removeDisk);
      database.forgetCommits();
      cluster.bootNew(1).succeeds("keelson restore --token-file=/mnt/server-token s3://backups/a/" + name + flags);
      cluster.copyKubeconfig(1);
      database.awaitCommit();
      database.assertHas(saved);

      cluster.bootNew(4).succeeds("keelson join " + server.succeeds("keelson token | tail -n 1"));
      cluster.awaitAgent(4);
      server.succeeds("keelson volumes move " + Postgres.CLAIM + " m4");
      cluster.awaitPod("postgres-0", 4);
      database.assertHas(database.awaitCommit());

      server.succeeds("keelson remove m4 --move-volumes");
      assertNotEquals(0, server.run("kubectl get node m4").exit());
      site.cutPower(4);
      database.assertHas(database.awaitCommit());
      database.assertHas(saved);
    }
  }
}
