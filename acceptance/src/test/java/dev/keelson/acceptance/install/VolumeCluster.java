package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.inParallel;

import dev.keelson.orchestrator.pki.NodeCredentials;
import java.io.IOException;
import java.util.List;

/** The server m1 and the nodes m2 and m3. The volumes of m3 are on a small XFS disk, which has reflinks. */
final class VolumeCluster {
  static final List<Integer> MACHINES = List.of(1, 2, 3);
  static final String VOLUMES = "/var/lib/keelson-agent/volumes";
  static final String REPOSITORIES = "/mnt/volumes";

  /** The machines have no udev to create the devices. */
  private static final String LOOP_DEVICES = """
      mknod /dev/loop-control c 10 237
      for n in {0..127}; do mknod /dev/loop$n b 7 $n; done
      """;

  private final Site site;
  private final Manual manual = Manual.install();

  VolumeCluster(Site site) throws IOException {
    this.site = site;
    Postgres.writeImage(site.share().resolve("postgres.tar"));
    // Without AOT caches: their training would take longer than they save.
    new InstalledCluster(site, manual).prepareDisk(manual.commands("Install the package") + "mkdir " + REPOSITORIES);
    MACHINES.forEach(this::bootNew);
    site.machine(3).succeeds("truncate -s 4G disk; mkfs.xfs -q disk; mount -o loop,X-mount.mkdir disk " + VOLUMES);
    manual.learnTokens(server().succeeds("keelson init"));
    inParallel(List.of(2, 3), number -> manual.play("Add nodes", site.machine(number)));
    server().succeeds("cp /var/lib/keelson/pki/admin.conf /mnt");
    MACHINES.forEach(this::copyKubeconfig);
  }

  Shell bootNew(int number) {
    site.copyDisk(InstalledCluster.TEMPLATE, number);
    var machine = site.boot(number);
    machine.succeeds(LOOP_DEVICES + "install -D -t /var/lib/keelson-agent/images /mnt/images.tar /mnt/postgres.tar");
    return machine;
  }

  /** Cuts the power of a machine, and boots it. */
  void crash(int number) {
    site.cutPower(number);
    site.boot(number).succeeds(LOOP_DEVICES);
    awaitAgent(number);
  }

  void copyKubeconfig(int number) {
    site.machine(number).succeeds(manual.commands("Use kubectl 2").replace("10.0.0.100", "10.0.0.1"));
  }

  Shell server() {
    return site.machine(1);
  }

  /** Until the node can take a volume: it is Ready, responds, and has published that it has room. */
  void awaitAgent(int number) {
    server().until("ok", """
        kubectl get node m%d -o jsonpath='{.status.conditions[?(@.type=="Ready")].status} {.metadata.annotations}' |
          grep '^True.*volume-room":"[1-9]' | grep '%s":"true' >&2
        kubectl get --raw /api/v1/nodes/m%1$d/proxy/healthz""".formatted(number, NodeCredentials.VERIFIABLE));
  }

  /** Creates a claim of 64 MiB and its pod on a node, without a rule that would keep them there. */
  void create(String name, String storageClass, int node) {
    server().succeeds("kubectl cordon -l kubernetes.io/hostname!=m" + node);
    try {
      createClaim(name, storageClass, "64Mi");
      createPod(name);
      awaitPod(name, node);
    } finally {
      server().succeeds("kubectl uncordon -l kubernetes.io/hostname");
    }
  }

  void createClaim(String name, String storageClass, String size) {
    server().succeeds(applyClaim(name, storageClass, size));
  }

  static String applyClaim(String name, String storageClass, String size) {
    return """
        kubectl apply -f - <<END
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %1$s, labels: {claim: %1$s}}
        spec: {storageClassName: %2$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: %3$s}}}
        END
        """.formatted(name, storageClass, size);
  }

  void createPod(String claim) {
    server().succeeds(applyPod(claim));
  }

  /** The pod has the name of its claim, and mounts it at /data. */
  static String applyPod(String claim) {
    return """
        kubectl apply -f - <<END
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s, labels: {claim: %1$s}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - {name: main, image: "busybox:1.36", command: [sleep, 1d], volumeMounts: [{name: data, mountPath: /data}]}
          volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
        END
        """.formatted(claim);
  }

  void awaitPod(String name, int node) {
    server().until("m" + node + " Running",
        "kubectl describe pod %s >&2; kubectl get pod %1$s -o jsonpath='{.spec.nodeName} {.status.phase}'"
            .formatted(name));
  }

  String volume(String claim) {
    return server().succeeds("kubectl get pvc " + claim + " -o jsonpath='{.spec.volumeName}'");
  }

  int nodeOf(String claim) {
    return Integer.parseInt(
        field(claim, "nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]").substring(1));
  }

  /** A shell in the claim's data, on its node. */
  Shell in(String claim) {
    return site.machine(nodeOf(claim)).after("cd " + field(claim, "local.path"));
  }

  /** A shell in which plain restic opens the claim's repository in the shared directory. */
  Shell withRestic(String claim) {
    return server().after("export RESTIC_REPOSITORY=%s/%s RESTIC_PASSWORD=%s"
        .formatted(REPOSITORIES, volume(claim), server().succeeds("keelson volumes password " + claim).strip()));
  }

  /** Until this node has the volume, and no node has another copy, complete or not. Notes of a move hold no data. */
  void awaitOnlyCopy(String claim, int node) {
    var volume = volume(claim);
    for (int number : MACHINES) {
      site.machine(number).until(number == node ? volume : "",
          "[ ! -d %s ] || find %1$s -maxdepth 2 -name '%s*' ! -path '*/.moved/*' -printf '%%P\\n'"
              .formatted(VOLUMES, volume));
    }
  }

  private String field(String claim, String path) {
    return server().succeeds("kubectl get pv " + volume(claim) + " -o jsonpath='{.spec." + path + "}'");
  }
}
