package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Volumes and their files, with each OCI runtime: runc refuses some mounts that crun accepts. */
abstract class VolumeCases {
  private static final Path RESOURCES = Path.of("src", "test", "resources").toAbsolutePath();
  private static final List<String> MANIFESTS = List.of("containers/volumes.yaml", "containers/mounts.yaml",
      "volumes/nested.yaml", "volumes/shared-claim.yaml", "volumes/odd-files.yaml");

  /** As with {@code KEELSON_OCI_RUNTIME=crun,runc,crun ./dev up}. */
  private static final Map<String, Integer> NODE_BY_RUNTIME = Map.of("crun", 1, "runc", 2);

  private final ThreeNodes nodes;

  VolumeCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @TestFactory
  Stream<DynamicTest> volumes_work_with_both_runtimes(@TempDir Path directory) throws IOException {
    NODE_BY_RUNTIME.forEach((runtime, node) -> assertEquals("--oci-runtime " + runtime,
        nodes.succeeds("grep -o -e '--oci-runtime [a-z]*' $KEELSON_RUN/node" + node + "/services/agent").strip()));
    var copies = new ArrayList<Path>();
    for (var manifest : MANIFESTS) {
      for (var runtime : NODE_BY_RUNTIME.entrySet()) {
        var namespace = runtime.getKey() + "-" + manifest.replaceAll(".*/|\\.yaml", "");
        var text = placed(Files.readString(RESOURCES.resolve(manifest)), namespace, "node" + runtime.getValue());
        copies.add(Files.writeString(directory.resolve(namespace), text));
      }
    }
    return SideBySide.tests(copies, this::play);
  }

  /** This kernel need not have NFS, so a script takes the place of mount.nfs on one node. */
  @Test
  void nfs_volumes_are_shared_and_keep_their_data() throws IOException {
    var manifest = RESOURCES.resolve("volumes/nfs.yaml");
    nodes.succeeds("""
        ./dev node 1 sh -e <<'END'
        mkdir /var/lib/export; mount -t tmpfs none /usr/local/sbin
        printf '#!/bin/sh\necho "$1 $5" >>/run/nfs-calls; mount -n --bind /var/lib/export "$2"\n' >/run/mount.nfs
        chmod +x /run/mount.nfs; cp /run/mount.nfs /usr/local/sbin
        test ! -e /usr/sbin/mount.nfs || mount --bind /run/mount.nfs /usr/sbin/mount.nfs
        END""");
    try {
      nodes.succeeds("kubectl create -f " + manifest);
      Expectation.in(manifest).forEach(nodes::await);
      var uids = nodes.succeeds("kubectl get pods -l test=nfs -o jsonpath='{.items[*].metadata.uid}'");
      assertEquals("hello\n", nodes.succeeds(
          "./dev node 1 sh -c 'cat /var/lib/kubelet/pods/*/volumes/kubernetes.io~nfs/nfs/part/word'"));
      nodes.succeeds("kubectl delete pods -l test=nfs");
      untilNoDirectoryOf(uids);
      assertEquals("hello\n127.0.0.1:/srv/export retry=0,ro\n[::1]:/srv/export hard,nfsvers=4.1,retry=0\n",
          nodes.succeeds("./dev node 1 sh -c 'cat /var/lib/export/part/word; LC_ALL=C sort /run/nfs-calls'"));
    } finally {
      nodes.succeeds("kubectl delete --ignore-not-found --wait=false -f " + manifest + "; ./dev node 1 sh -c '"
          + "umount -q /usr/sbin/mount.nfs; umount /usr/local/sbin; rm -r /var/lib/export /run/*nfs*'");
    }
  }

  /** Moves the objects and commands of a manifest to a namespace, and its pods to a node. */
  private static String placed(String manifest, String namespace, String node) {
    return manifest.replace("kubectl ", "kubectl -n " + namespace + " ")
        .replace("namespaces/default/", "namespaces/" + namespace + "/")
        .replace("serviceaccount:default:", "serviceaccount:" + namespace + ":")
        .replace("\nspec:\n", "\nspec:\n  nodeSelector: {kubernetes.io/hostname: " + node + "}\n");
  }

  /** The file is named after its namespace. Afterwards nothing of its pods and claims may be left on the nodes. */
  private void play(Path manifest) throws IOException {
    var namespace = String.valueOf(manifest.getFileName());
    var kubectl = "kubectl -n " + namespace;
    String uids;
    nodes.succeeds("kubectl create namespace " + namespace);
    try {
      nodes.until("serviceaccount/default", kubectl + " get serviceaccount default -o name");
      nodes.succeeds(kubectl + " apply -f " + manifest);
      Expectation.in(manifest).forEach(nodes::await);
      uids = nodes.succeeds(kubectl + " get pods,pvc -o jsonpath='{.items[*].metadata.uid}'");
    } finally {
      nodes.succeeds("kubectl delete namespace " + namespace + " --timeout=300s");
    }
    untilNoDirectoryOf(uids);
  }

  private void untilNoDirectoryOf(String uids) {
    nodes.until("", "ls $KEELSON_RUN/node?/lib/keelson-agent/{pods,volumes} | awk '/" + uids.replace(' ', '|') + "/'");
  }

  @Test
  void a_claim_cannot_choose_the_local_provisioner_by_annotations() {
    nodes.succeeds("""
        kubectl apply -f - <<END
        apiVersion: v1
        kind: List
        items: [
          {apiVersion: v1, kind: Namespace, metadata: {name: forged}},
          {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: forged},
            provisioner: kubernetes.io/no-provisioner, reclaimPolicy: Retain},
          {apiVersion: v1, kind: PersistentVolumeClaim,
            metadata: {name: c, namespace: forged, annotations: {volume.kubernetes.io/selected-node: node1,
              volume.kubernetes.io/storage-provisioner: local.keelson.dev}},
            spec: {storageClassName: forged, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
        END
        """);
    try {
      nodes.untilContains("has the provisioner kubernetes.io/no-provisioner", "kubectl -n forged describe pvc c");
      nodes.until("Pending", "kubectl -n forged get pvc c -o jsonpath={.status.phase}");
      untilNoDirectoryOf(nodes.succeeds("kubectl -n forged get pvc c -o jsonpath={.metadata.uid}"));
    } finally {
      nodes.succeeds("kubectl delete namespace/forged storageclass/forged");
    }
  }
}
