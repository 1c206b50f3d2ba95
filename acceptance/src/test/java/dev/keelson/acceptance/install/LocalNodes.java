package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;

/** {@code keelson up} from the tar archive, on a machine without Java and without the programs of ./dev. */
final class LocalNodes {
  /** The blocks of install.md that this plays. */
  static final List<String> BLOCKS = List.of("A local cluster", "A local cluster 2", "Install the archive");

  private static final int LAPTOP = 5;

  /** Plays the world outside the laptop. */
  private static final int NEIGHBOUR = 6;

  private static final String ASK_NEIGHBOUR = "kubectl exec client -- wget -q -T 5 -O - http://10.0.0.6/hostname";

  private final Site site;
  private final Manual manual;

  LocalNodes(Site site, Manual manual) {
    this.site = site;
    this.manual = manual;
  }

  void play() {
    var laptop = site.boot(LAPTOP);
    laptop.succeeds("""
        ln -s /dev/null /etc/systemd/system/keelson-aot.service; systemctl daemon-reload
        rm -f /usr/{bin,sbin}/{nginx,socat,docker-registry}
        if java -version; then exit 1; fi""");
    manual.play("Install the archive", laptop);
    site.shareCaches();
    laptop.succeeds("ln -s /mnt/caches/* /usr/local/lib/keelson/lib"); // instead of the training that was masked
    var installed = MachineState.of(laptop);

    manual.play("A local cluster", laptop);
    assertEquals("keelson\n", laptop.succeeds("kubectl config current-context"));
    assertEquals("node2\n", laptop.succeeds("keelson ssh node2 -- hostname"));
    assertEquals("node3\n", laptop.succeeds("keelson lab --no-start -- minikube ssh -n node3 sudo hostname"));
    laptop.until("healthy", "keelson status >&2; echo healthy");
    laptop.succeeds(WebApplication.create(1));
    for (int node = 1; node <= 3; node++) {
      laptop.untilContains(PAGE, fetchFrom("$(keelson ip node" + node + ")"));
    }
    reachTheOutsideOnRequest(laptop);

    manual.play("A local cluster 2", laptop);
    installed.assertUnchanged();
    assertEquals("", laptop.succeeds("kubectl config get-contexts -o name"));
    site.cutPower(LAPTOP);
  }

  private void reachTheOutsideOnRequest(Shell laptop) {
    site.boot(NEIGHBOUR).succeeds("systemd-run busybox httpd -f -h /etc");
    laptop.until("m6", "curl -fsS -m 10 http://10.0.0.6/hostname");
    laptop.succeeds("kubectl run client --image=busybox:1.36 -- sleep 100000");
    laptop.until("client", "kubectl exec client -- hostname");
    assertNotEquals(0, laptop.run(ASK_NEIGHBOUR).exit());
    laptop.succeeds("keelson up --egress");
    laptop.until("m6", ASK_NEIGHBOUR);
    site.cutPower(NEIGHBOUR);
  }
}
