package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A test machine with its own Docker daemon and the node image, on which docs/start/docker.md is played. */
final class DockerHost {
  private final Manual manual = Manual.docker();
  private final Shell shell;

  /** @param startDocker a script that starts the machine's daemon */
  DockerHost(Site site, String startDocker) {
    site.locally("../dist/scripts/node-image.sh '%s'".formatted(site.share().resolve(Packages.deb().getFileName())));
    // Without /usr/local, which may have a client that is not Debian's.
    shell = site.boot(1).after("export PATH=/mnt/bin:/usr/sbin:/usr/bin KUBECONFIG=/root/keelson.conf");
    shell.succeeds(startDocker + "\ndocker load -i /mnt/images.tar");
    play("Load the image");
  }

  Shell shell() {
    return shell;
  }

  String commands(String block) {
    return manual.commands(block).replace("VERSION", Packages.imageTag());
  }

  void play(String block) {
    shell.succeeds(commands(block));
  }

  void awaitReadyNodes(int count) {
    shell.until(Integer.toString(count), "kubectl get nodes | grep -cw Ready");
  }

  void awaitPage() {
    shell.untilContains(PAGE, fetchFrom("127.0.0.1"));
  }

  /** The limit of a pod must be in force, in a cgroup below that of the container "keelson". */
  void assertLimitsPods(String hierarchy, String limitFile) {
    shell.succeeds("""
        kubectl run limited --image=nginx:1.27 --override-type=strategic \
          --overrides='{"spec": {"containers": [{"name": "limited", "resources": {"limits": {"memory": "64Mi"}}}]}}'
        """);
    shell.until("Running", "kubectl get pod limited -o jsonpath='{.status.phase}'");
    assertEquals("67108864\n", shell.succeeds("""
        node=$(docker inspect -f '{{.Id}}' keelson)
        container=$(kubectl get pod limited -o jsonpath='{..containerID}' | cut -d/ -f3)
        cat %s/*/*$node*/kubepods/burstable/*/$container/%s""".formatted(hierarchy, limitFile)));
  }
}
