package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The kernel's NFS server in a guest, and pods that use it.
 *
 * @param guest the node m1, with kubectl as administrator
 */
record NfsServer(Shell guest) {
  static final String PACKAGE = "nfs-kernel-server";

  /** In the names of the server's own processes, mounts and files. */
  static final String TRACES = "nfs|rpc|fsid|sm-notify|blkmap";

  private static final Path MANIFEST = Path.of("src", "test", "resources", "volumes", "nfs.yaml");

  void servePods() throws IOException {
    guest.succeeds("""
        mkdir -p /srv/export
        echo '/srv/export *(rw,sync,no_root_squash,no_subtree_check)' >/etc/exports
        systemctl start nfs-server""");
    guest.succeeds("kubectl create -f - <<'END'\n" + Files.readString(MANIFEST).replace("node1", "m1") + "END");
    for (var expected : Expectation.in(MANIFEST)) {
      guest.await(expected.withCommand(expected.command().replace("node1", "m1")));
    }
    var mount = guest.succeeds("grep -F ' /var/lib/kubelet/pods/' /proc/mounts | grep -F '~nfs/nfs '");
    assertTrue(mount.contains("vers=4.1") && mount.contains("addr=::1"), mount);
  }

  /** One pod stays, so that a reset meets the dead server too. */
  void stopAndDeleteOnePod() {
    var uid = guest.succeeds("kubectl get pod nfs-writer -o jsonpath='{.metadata.uid}'").strip();
    guest.succeeds("systemctl stop nfs-server");
    guest.untilContains("nfs-reader", "kubectl get --raw /api/v1/nodes/m1/proxy/stats/summary");
    guest.succeeds("kubectl delete pod nfs-writer --wait=false");
    guest.until("gone", "test ! -e /var/lib/kubelet/pods/" + uid + "; echo gone");
  }

  /** Lazy unmounts complete when the server is back. */
  void assertDataKept() {
    assertEquals("hello\n", guest.succeeds("cat /srv/export/part/word"));
    guest.succeeds("systemctl start nfs-server");
    guest.until("", "pgrep -x umount || true");
  }
}
