package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node image under Debian's Docker. The daemon's socket, data and firewall rules are those of a test machine. */
@Tag("sites")
final class DockerIT {
  private static final Path PROGRAMS = Path.of("../target/docker");
  private static final String START_DOCKER = """
      echo 'nameserver 10.0.0.254' >/etc/resolv.conf
      mkdir -p /etc/docker; echo '{"exec-opts": ["native.cgroupdriver=cgroupfs"]}' >/etc/docker/daemon.json
      systemd-run --unit=dockerd -p Type=notify -p Delegate=yes -E PATH /mnt/bin/dockerd""";
  private static final String ADDRESSES =
      "kubectl get nodes -o jsonpath='{..addresses[?(@.type==\"InternalIP\")].address}'";
  private static final String MACHINES = "keelson-{node1,node2,server}-1";
  private static final String PODS = """
      run() { kubectl run $1 --overrides='{"spec": {"nodeName": "'$2'", "dnsPolicy": "'$3'"}}' "${@:4}"; }
      idle=(--image=busybox:1.36 -- sh -c 'trap exit TERM; sleep 86400 & wait')
      docker save busybox:1.36 | docker compose exec -T server keelson images load -
      run web node1 ClusterFirst --image=nginx:1.27 -l app=web
      run client node2 ClusterFirst "${idle[@]}"
      run plain node2 Default "${idle[@]}"
      kubectl create service nodeport web --tcp=80 --node-port=30080""";
  private static final String WRITER = """
      docker save busybox:1.36 | docker exec -i keelson keelson images load -
      kubectl run writer --image=busybox:1.36 --override-type=strategic --overrides='{"spec": {
          "volumes": [{"name": "data", "hostPath": {"path": "/var/tmp"}}],
          "containers": [{"name": "writer", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}' \
        -- sh -c 'trap "echo stopped >/data/note; exit" TERM; echo started; sleep 86400 & wait'""";

  private static Site site;
  private static DockerHost host;
  private static Shell shell;

  @BeforeAll
  static void start() {
    Site.assumePossible();
    assumeTrue(Files.exists(PROGRAMS), "needs Docker and Compose, which ./dev test unpacks for the suite sites");
    site = Site.inNamespaces("docker");
    site.locally("cp '%s'/* '%s/bin'".formatted(PROGRAMS, site.share()));
    host = new DockerHost(site, START_DOCKER);
    shell = host.shell();
    shell.succeeds("mkdir -p ~/.docker/cli-plugins; ln -s /mnt/bin/docker-compose $_");
  }

  /** A test that has failed leaves its machines, with their logs. */
  @AfterEach
  void removeContainers() {
    System.out.print(
        shell.succeeds("for id in $(docker ps -aq); do docker logs -n 40 $id 2>&1; docker rm -f $id; done"));
  }

  @AfterAll
  static void stop() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void one_container_is_a_cluster_that_survives_a_stop_and_a_new_address() {
    host.play("Start one machine");
    host.play("Run an application");
    host.awaitPage();
    if (Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"))) {
      host.assertLimitsPods("/sys/fs/cgroup", "memory.max");
    } else {
      host.assertLimitsPods("/sys/fs/cgroup/memory", "memory.limit_in_bytes");
    }
    shell.succeeds("docker exec keelson sh -c 'test -c /dev/loop-control && test -b /dev/loop255'");
    var token = shell.succeeds("docker exec keelson keelson token --as=server | cut -d@ -f1").strip();
    assertFalse(shell.succeeds("docker logs keelson 2>&1").contains(token), "the log has the server token");
    shell.refuses("another container uses this volume", run("--privileged -v keelson:/var", ""));

    shell.succeeds(WRITER);
    shell.until("started", "kubectl logs writer");
    var before = shell.succeeds(ADDRESSES);
    assertEquals("0\n", shell.succeeds("docker stop keelson >/dev/null; docker wait keelson"));
    shell.succeeds("docker run -d --pull never busybox:1.36 sleep 86400; docker start keelson"); // takes its address
    awaitNewAddresses(before, "keelson");
    host.awaitPage();
    shell.until("stopped", "kubectl exec writer -- cat /data/note");

    shell.succeeds("docker exec keelson sh -c 'kill -9 $(pgrep -P 1 -f \"Main (server|agent)\")'");
    shell.until("stopped", "kubectl exec writer -- cat /data/note");
    host.play("Stop or delete the machine");
  }

  @Test
  void compose_gives_three_machines_that_survive_a_kill_and_a_new_network() {
    host.play("Start three machines");
    host.play("Start three machines 2");
    host.awaitReadyNodes(3);
    shell.succeeds(PODS);
    awaitTraffic();
    assertEquals("127.0.0.1:30080\n127.0.0.1:6443\n",
        shell.succeeds("docker ps -q | xargs -n 1 docker port | cut -d' ' -f3 | sort"));
    shell.refuses("run the command in the server", "docker compose exec -T node1 kubeconfig");

    var before = shell.succeeds(ADDRESSES);
    shell.succeeds("""
        subnet=$(docker network inspect -f '{{(index .IPAM.Config 0).Subnet}}' keelson_default)
        docker compose kill; docker compose down
        docker network create --subnet=$subnet taken; docker compose up -d""");
    awaitNewAddresses(before, MACHINES);
    awaitTraffic();
    host.play("Start three machines 3");
    assertEquals("", shell.succeeds("docker volume ls -q -f name=keelson_"));
  }

  @Test
  void a_container_that_cannot_be_a_machine_exits_with_the_cause() {
    shell.refuses("add --privileged", run("", ""));
    shell.refuses("remove --network=host", run("--privileged --network=host", ""));
    shell.refuses("mount a volume at /var", run("--privileged", "init --data-dir=/data"));
    shell.refuses("give the cluster to join", run("--privileged", "join"));
  }

  private static String run(String options, String arguments) {
    return "docker run --rm --pull never %s keelson.dev/node:%s %s".formatted(options, Packages.imageTag(), arguments);
  }

  private static void awaitNewAddresses(String before, String containers) {
    var now = shell.succeeds(
        "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' " + containers
            + " | xargs").strip();
    assertNotEquals(before, now);
    shell.until(now, ADDRESSES);
  }

  /** Only Docker's DNS server knows the name node1. */
  private static void awaitTraffic() {
    host.awaitPage();
    shell.untilContains(PAGE, "kubectl exec client -- timeout 20 wget -qO- http://web");
    shell.untilContains(PAGE, "kubectl exec client -- timeout 20 wget -qO- http://node1:30080");
    shell.untilContains(PAGE, "kubectl exec plain -- timeout 20 wget -qO- http://node1:30080");
  }
}
