package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** docs/install.md from the package to its purge, on three servers and a node. Each step builds on the one before. */
final class ThreeServers {
  private static final int NODE = 4;
  private static final int TEMPLATE = 9;

  /** Through the virtual address, and with a limit, so that a request to a dead server is asked again. */
  private static final String KUBECTL = "kubectl() { command kubectl --request-timeout=20s \"$@\"; }\n";

  private static final String READY_NODES = KUBECTL
      + "kubectl get nodes --no-headers | awk '$2 == \"Ready\" { print $1 }' | xargs";

  private static final String READY_SINCE =
      "kubectl get node m4 -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].lastTransitionTime}'";

  private final Site site;
  private final Manual manual;
  private final Map<Integer, MachineState> installed = new HashMap<>();

  ThreeServers(Site site, Manual manual) {
    this.site = site;
    this.manual = manual;
  }

  void play() {
    install();
    createCluster();
    refuseMistakes();
    startApplication();
    var readySince = operator().succeeds(READY_SINCE);
    IntStream.rangeClosed(1, 3).forEach(this::surviveTheLossOf);
    replaceFirstServer();
    assertEquals(readySince, operator().succeeds(READY_SINCE), "the node has been Ready all the time");
    assertEquals("page\n", operator().succeeds("systemctl stop fetch; sort -u /root/fetches"));
    changeSettings();
    reloadSystemd();
    resetAll();
  }

  /** Installs once and copies the disk. Training the AOT caches would take more time than they save here. */
  private void install() {
    var template = site.boot(TEMPLATE);
    template.succeeds("ln -s /dev/null /etc/systemd/system/keelson-aot.service; systemctl daemon-reload");
    manual.play("Install the package", template);
    assertEquals("", template.succeeds("systemctl list-units --plain --no-legend --state=active 'keelson*'"));
    site.cutPower(TEMPLATE);
    IntStream.rangeClosed(1, NODE).forEach(this::bootNew);
  }

  private void bootNew(int number) {
    site.copyDisk(TEMPLATE, number);
    var machine = site.boot(number);
    installed.put(number, MachineState.of(machine));
    manual.play("Without a network", machine);
  }

  private void createCluster() {
    manual.play("Check a machine", site.machine(1));
    manual.learnTokens(manual.play("Start the first server", site.machine(1)));
    inParallel(List.of(2, 3, NODE),
        number -> manual.play(number == NODE ? "Add nodes" : "Add servers", site.machine(number)));
    manual.play("Use kubectl", site.machine(1));
    site.share("admin.conf", site.machine(1).succeeds("cat /var/lib/keelson/pki/admin.conf"));
    manual.play("Use kubectl 2", operator());
    operator().until("m1 m2 m3 m4", READY_NODES);
    awaitHealthy(2);
    site.machine(3).untilContains("m4", manual.commands("Check the cluster"));
    assertEquals(1, IntStream.rangeClosed(1, 3).mapToObj(number -> site.machine(number)
        .succeeds("cd /var/lib/keelson/pki; sha256sum ca.key sa.key etcd/ca.key")).distinct().count());
  }

  /** The node never dies, so kubectl runs there. */
  private Shell operator() {
    return site.machine(NODE);
  }

  private void awaitHealthy(int server) {
    site.machine(server).until("healthy", "keelson status >&2; echo healthy");
  }

  private void refuseMistakes() {
    var pid = "systemctl show -p MainPID keelson-server keelson-agent";
    var before = site.machine(1).succeeds(pid);
    manual.learnTokens(manual.play("Start the first server", site.machine(1)));
    assertEquals(before, site.machine(1).succeeds(pid), "a second init restarts nothing");

    site.machine(2).refuses("keelson reset", "keelson init");
    operator().refuses("server token", "keelson join --as=server " + manual.nodeToken() + "@https://10.0.0.1:6443");
  }

  /** The pods are on the node: those of a dead machine would stay endpoints until it is NotReady. */
  private void startApplication() {
    operator().succeeds(WebApplication.create(0) + """
        kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: m4}}}}'
        """);
    scaleTo(1);
    IntStream.rangeClosed(1, NODE).forEach(number -> site.outside().untilContains(PAGE, fetchFrom("10.0.0." + number)));
    operator().succeeds("systemd-run --unit=fetch sh -c 'while :; do { curl -fsS -m 120 -o /dev/null http://10.0.0.4:"
        + WebApplication.PORT + " && echo page; } >>/root/fetches 2>&1; sleep 0.5; done'");
  }

  private void scaleTo(int replicas) {
    operator().untilContains("scaled", KUBECTL + "kubectl scale deployment web --replicas=" + replicas);
    operator().until(replicas + " " + replicas,
        KUBECTL + "kubectl get deployment web -o jsonpath='{.status.replicas} {.status.readyReplicas}'");
  }

  private void surviveTheLossOf(int server) {
    int survivor = server % 3 + 1;
    site.cutPower(server);
    scaleTo(1 + server);
    operator().until("ok".repeat(9), "for i in {1..9}; do curl -fsSk -m 3 https://10.96.0.1/livez; done");
    var status = site.machine(survivor).run("keelson status");
    assertNotEquals(0, status.exit(), status::toString);
    site.boot(server);
    awaitHealthy(survivor);
  }

  /** The node has joined through the first server, and has to start again without it. */
  private void replaceFirstServer() {
    site.cutPower(1);
    manual.play("Replace or remove a machine", site.machine(2));
    operator().until("m2 m3 m4", READY_NODES);
    operator().succeeds("systemctl restart keelson-agent");
    scaleTo(5);

    var line = manual.play("Tokens", site.machine(2)).strip().lines().toList().getLast();
    bootNew(1);
    site.machine(1).succeeds("keelson join --as=server " + line);
    operator().until("m1 m2 m3 m4", READY_NODES);
    awaitHealthy(1);
    site.outside().untilContains(PAGE, fetchFrom("10.0.0.1"));
  }

  /** A restart of the agent applies the file, and leaves the pods alone. */
  private void changeSettings() {
    var containers = "kubectl get pods -o jsonpath='{..containerID}'";
    var before = operator().succeeds(containers);
    manual.play("Settings", operator());
    operator().until("50", "kubectl get node m4 -o jsonpath='{.status.capacity.pods}'");
    assertEquals(before, operator().succeeds(containers));
  }

  /** Pods run in slices, whose limits systemd must know, because it writes them again at a reload. */
  private void reloadSystemd() {
    operator().untilContains("kubepods-besteffort-pod", "systemctl list-units --plain --no-legend 'kubepods-*'");
    var limit = "cd /sys/fs/cgroup; cat memory/kubepods.slice/memory.limit_in_bytes || cat kubepods.slice/memory.max";
    assertEquals(operator().succeeds(limit), operator().succeeds("systemctl daemon-reload; " + limit));
  }

  private void resetAll() {
    for (int number = NODE; number > 0; number--) {
      manual.play("Reset a machine", site.machine(number));
      requireNonNull(installed.get(number)).assertUnchanged();
    }
    manual.play("Uninstall", site.machine(1));
    assertEquals("", site.machine(1).succeeds("find /etc /usr /var -name '*keelson*' -not -name keelson-aot.service"));
    IntStream.rangeClosed(1, NODE).forEach(site::cutPower);
  }

  private static void inParallel(List<Integer> numbers, IntConsumer step) {
    try (var threads = Executors.newCachedThreadPool()) {
      numbers.stream().map(number -> CompletableFuture.runAsync(() -> step.accept(number), threads)).toList()
          .forEach(CompletableFuture::join);
    }
  }
}
