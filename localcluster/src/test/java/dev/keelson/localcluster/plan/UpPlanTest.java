package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Examples.COMPLETE;
import static dev.keelson.localcluster.plan.Examples.HOST;
import static dev.keelson.localcluster.plan.Examples.NOTHING;
import static dev.keelson.localcluster.plan.Examples.SECRETS;
import static dev.keelson.localcluster.plan.Examples.STOPPED;
import static dev.keelson.localcluster.plan.Examples.all;
import static dev.keelson.localcluster.plan.Examples.commands;
import static dev.keelson.localcluster.plan.Examples.host;
import static dev.keelson.localcluster.plan.Examples.layout;
import static dev.keelson.localcluster.plan.Examples.runs;
import static dev.keelson.localcluster.plan.Examples.started;
import static dev.keelson.localcluster.plan.Examples.written;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.owner.Administrators;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UpPlanTest {
  private static final UpPlan USUAL = plan(Map.of());

  private static UpPlan plan(Map<Setting, String> settings) {
    return new UpPlan(layout(settings), HOST);
  }

  @Test
  void the_first_start_saves_the_settings_first_and_starts_nodes_last() {
    var steps = USUAL.start(NOTHING, SECRETS);
    assertEquals(written("up.conf", steps), steps.getFirst());
    assertEquals(List.of("forwarder", "node1", "node2", "node3"), started(steps));
    assertTrue(steps.lastIndexOf(all(Step.Run.class, steps).getLast())
        < steps.indexOf(all(Step.Start.class, steps).getFirst()));
  }

  @Test
  void agents_get_the_token_without_the_key_of_servers() {
    var token = written("pki/server-token", USUAL.start(NOTHING, SECRETS));
    var join = written("join", USUAL.writeJoinFile(SECRETS));
    assertEquals("abcdef.0123456789abcdef@https://10.89.0.11:6443,https://10.89.0.12:6443,https://10.89.0.13:6443\n",
        join.text());
    assertEquals(List.of("rw-------", "rw-------"), List.of(token.permissions(), join.permissions()));
  }

  @Test
  void a_complete_cluster_is_left_alone() {
    assertEquals(List.of(), USUAL.stopOutdated(Settings.DEFAULT, COMPLETE));
    assertEquals(List.of(), started(USUAL.start(COMPLETE, SECRETS)));
    assertEquals("", commands(USUAL.start(COMPLETE, SECRETS)));
  }

  @Test
  void only_what_was_killed_is_started_again() {
    var steps = USUAL.start(runs("node1", "node3"), SECRETS);
    assertEquals(List.of("forwarder", "node2"), started(steps));
    assertEquals(List.of(new Step.RemoveGroup(USUAL.layout().name("node2"))), all(Step.RemoveGroup.class, steps));
  }

  @Test
  void a_killed_node_gets_a_new_network_with_the_same_hardware_address() {
    var name = USUAL.layout().name("node2");
    assertEquals(List.of("link delete node2", "netns delete " + name, "netns add " + name,
            "link set eth0 address 02:00:00:00:00:0c up"),
        commands(USUAL.start(runs("node1", "node3"), SECRETS)).lines()
            .filter(line -> line.matches("(netns|link delete|link set eth0) .*")).toList());
  }

  @Test
  void what_a_killed_start_has_left_is_removed() {
    var half = new ObservedState(Set.of(), Set.of("hub"), true, Set.of("up.conf"));
    assertEquals("ip -batch -\nlink delete %1$s\nip -batch -\nnetns delete %1$s-hub\n".formatted(USUAL.layout().name()),
        commands(USUAL.stopOutdated(Settings.DEFAULT, half)));
  }

  @Test
  void nodes_that_a_killed_down_has_told_to_stop_are_not_relied_on() {
    var stopping = new ObservedState(COMPLETE.processes(), COMPLETE.namespaces(), true, Set.of("up.conf", ".stopping"));
    var steps = USUAL.stopOutdated(Settings.DEFAULT, stopping);
    assertEquals(List.of(new Step.Stop(ObservedState.NODES)), all(Step.Stop.class, steps));
    assertTrue(all(Step.Delete.class, steps).getLast().paths().contains(USUAL.layout().file(".stopping")));
  }

  @Test
  void a_changed_flag_restarts_the_nodes() {
    var changed = plan(Map.of(Setting.PROXY_MODE, "iptables", Setting.CLASSIC_NAMES, "true"));
    assertEquals(List.of(new Step.Stop(ObservedState.NODES)),
        all(Step.Stop.class, changed.stopOutdated(Settings.DEFAULT, COMPLETE)));
    assertTrue(written("node3/services/agent", changed.start(STOPPED, SECRETS)).text()
        .contains(" --proxy-mode iptables --classic-names "));
  }

  @Test
  void another_number_of_hollow_nodes_restarts_only_them() {
    var more = plan(Map.of(Setting.HOLLOW, "9"));
    assertEquals(List.of(new Step.Stop(List.of("hollow"))),
        more.stopOutdated(new Settings(Map.of(Setting.HOLLOW, "3")), runs("node1", "hollow")));
    assertEquals(List.of("hollow"), started(more.startHollow(COMPLETE)));
  }

  @Test
  void one_node_is_its_own_quorum() {
    var steps = plan(Map.of(Setting.NODES, "1")).start(NOTHING, SECRETS);
    assertEquals(List.of("forwarder", "node1"), started(steps));
    assertTrue(written("services/member", steps).text().contains(" --initial-cluster m1=https://10.89.0.11:2380 "));
  }

  @Test
  void a_server_gets_the_cpu_before_its_agent() {
    var steps = USUAL.start(NOTHING, SECRETS);
    assertTrue(written("services/member", steps).text().contains("\nexec nice -n -10 "));
    assertFalse(written("services/agent", steps).text().contains("nice"));
  }

  @Test
  void members_without_nodes_need_nothing_that_only_root_may_do() {
    var steps = plan(Map.of(Setting.CONTAINERS, "false")).start(NOTHING, SECRETS);
    assertEquals(ObservedState.MEMBERS, started(steps));
    assertEquals("", commands(steps));
    assertEquals(List.of(), all(Step.CreateGroup.class, steps));
  }

  @Test
  void every_process_is_recognised_by_its_command_line() {
    for (var containers : List.of("true", "false")) {
      var plan = plan(Map.of(Setting.CONTAINERS, containers, Setting.HOLLOW, "3", Setting.REGISTRY_STORAGE, "/images"));
      var steps = Stream.concat(plan.start(NOTHING, SECRETS).stream(), plan.startHollow(NOTHING).stream()).toList();
      for (var start : all(Step.Start.class, steps)) {
        var line = String.join(" ", start.command()) + " ";
        assertEquals(List.of(start.process()),
            DownPlan.processes().filter(name -> line.contains(plan.layout().signature(name))).toList());
      }
    }
  }

  @Test
  void without_ipv6_nothing_names_such_an_address() {
    var plan = new UpPlan(layout(Map.of()), host(new Host.Network(false, List.of(), Map.of(), List.of())));
    assertFalse(plan.start(NOTHING, SECRETS).toString().contains("fd00"));
    assertEquals("""
        ip -batch -
        route replace 10.244.2.0/24 via 10.89.0.12
        route replace 10.96.0.0/12 nexthop via 10.89.0.11 nexthop via 10.89.0.12 nexthop via 10.89.0.13
        """, commands(plan.addRoutes(Map.of(1, List.of("10.244.2.0/24", "fd00:10:89:102::/64")))));
  }

  @Test
  void paths_are_quoted_for_the_shell() {
    var plan = new UpPlan(new Layout(Path.of("/srv/Bob's $cluster"), Settings.DEFAULT), HOST);
    assertTrue(written("services/member", plan.start(NOTHING, SECRETS)).text()
        .contains(" --cert-dir '/srv/Bob'\\''s $cluster/pki' "));
  }

  @Test
  void wiping_deletes_every_file_that_up_writes_and_the_settings_last() {
    var plan = plan(Map.of(Setting.REGISTRY_STORAGE, "/images"));
    var deleted = all(Step.Delete.class, DownPlan.wipe(plan.layout())).getFirst().paths();
    var writes = Stream.of(plan.start(NOTHING, SECRETS), plan.writeJoinFile(SECRETS))
        .flatMap(steps -> all(Step.Write.class, steps).stream()).map(Step.Write::file);
    assertEquals(List.of(), writes.filter(file -> deleted.stream().noneMatch(file::startsWith)).toList());
    assertEquals(List.of(plan.layout().file("up.conf"), plan.layout().file(".wiping")),
        deleted.subList(deleted.size() - 2, deleted.size()));
  }

  @Test
  void nodes_have_separate_ids_for_user_namespaces() {
    var steps = USUAL.start(NOTHING, SECRETS);
    for (var file : List.of("/etc/subuid", "/etc/subgid")) {
      assertEquals(
          List.of("kubelet:1879048192:16777216\n", "kubelet:1895825408:16777216\n", "kubelet:1912602624:16777216\n"),
          ObservedState.NODES.stream().map(node -> written(node + file, steps).text()).toList());
    }
  }

  @Test
  void members_without_containers_use_tls_unless_they_began_without_it() {
    var plan = plan(Map.of(Setting.CONTAINERS, "false"));
    var marker = written("peer-tls", plan.start(NOTHING, SECRETS)).file();
    assertTrue(all(Step.Delete.class, DownPlan.wipe(plan.layout())).getFirst().paths().contains(marker));
    Map.of(Set.of("up.conf"), "https", Set.of("m2.etcd", "peer-tls"), "https", Set.of("m2.etcd"), "http")
        .forEach((files, scheme) -> {
          var steps = plan.start(new ObservedState(Set.of(), Set.of(), false, files), SECRETS);
          var line = String.join(" ", all(Step.Start.class, steps).getFirst().command());
          assertTrue(line.contains(" --listen-peer-urls " + scheme + "://"), line);
        });
  }

  @Test
  void the_forwarder_and_bare_members_find_the_files_for_store_administrators() {
    var forwarder = all(Step.Start.class, USUAL.start(NOTHING, SECRETS)).getFirst();
    assertEquals(Layout.FORWARDER, forwarder.process());
    assertEquals(USUAL.layout().directory(), forwarder.directory());
    var bare = plan(Map.of(Setting.CONTAINERS, "false"));
    assertEquals(Map.of(Administrators.FILE_VARIABLE, bare.layout().file(Layout.STORE_ADMINS).toString()),
        all(Step.Start.class, bare.start(NOTHING, SECRETS)).getFirst().variables());
  }
}
