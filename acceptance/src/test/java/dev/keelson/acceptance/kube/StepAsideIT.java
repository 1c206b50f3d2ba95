package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.machine.MemoryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of one of three servers fills up. Nothing stops until another one dies too, and nobody disarms an alarm. */
@Tag("failover")
final class StepAsideIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int DISK_MEGABYTES = 320;
  private static final String DEFAULT = "/api/v1/namespaces/default";
  private static final String MAPS = DEFAULT + "/configmaps";
  private static final String PODS = DEFAULT + "/pods";
  private static final String EVENTS = "/api/v1/namespaces/kube-system/events";
  private static final String MAP = "{\"metadata\":{\"generateName\":\"probe-\"}}";
  private static final String NO_SPACE = "database space exceeded";

  @Test
  void a_server_without_space_steps_aside_unless_it_is_needed(@TempDir Path disks) throws Exception {
    try (var _ = mount(disks, 0); var _ = mount(disks, 1); var _ = mount(disks, 2);
        var trio = new ThreeServers(index -> new String[] {"--wal-dir=" + disks.resolve(index + "/log")})) {
      var full = trio.holder("kube-controller-manager", trio.members().getFirst());
      var others = trio.members().stream().filter(member -> member != full).toList();
      var healthy = others.getFirst();
      var filler = disks.resolve(trio.members().indexOf(full) + "/filler");

      stepAside(full, healthy, filler);
      Files.delete(filler);
      await(full, "GET", "/api/v1/namespaces/meanwhile", "", "200", "meanwhile");
      await(healthy, "GET", EVENTS, "", "200", "CaughtUp");

      fill(filler);
      await(full, "GET", MAPS, "", "503", "stepped aside");
      await(healthy, "POST", "/api/v1/nodes", "{\"metadata\":{\"name\":\"n1\"}}", "201", "n1");
      await(healthy, "POST", PODS, pod("plain", false), "201", "plain");
      await(healthy, "POST", PODS, pod("fenced", true), "201", "fenced");
      others.getLast().kill();
      await(healthy, "POST", MAPS, MAP, "500", NO_SPACE);
      Curl.expect("200", "plain", new Curl(healthy).master("DELETE", PODS + "/plain", ""));
      Curl.expect("404", "not found", new Curl(healthy).master("GET", PODS + "/plain", ""));
      Curl.expect("500", "--force", new Curl(healthy).master("DELETE", PODS + "/fenced", ""));

      full.killAndRestart();
      await(healthy, "POST", MAPS, MAP, "500", NO_SPACE);
      Files.delete(filler);
      await(healthy, "POST", MAPS, MAP, "201", "probe-");
      await(healthy, "GET", EVENTS, "", "200", "DiskAlarmCleared");
    }
  }

  private static void stepAside(ApiProcess full, ApiProcess healthy, Path filler) throws IOException {
    fill(filler);
    await(full, "GET", MAPS + "?resourceVersion=0", "", "503", "stepped aside");
    Curl.expect("500", "etcd", new Curl(full).master("GET", "/readyz", ""));
    await(healthy, "POST", "/api/v1/namespaces", "{\"metadata\":{\"name\":\"meanwhile\"}}", "201", "meanwhile");
    // Only a controller creates it, and the controllers ran on the server that has stepped aside.
    await(healthy, "GET", "/api/v1/namespaces/meanwhile/serviceaccounts/default", "", "200", "default");
    await(healthy, "GET", EVENTS, "", "200", "SteppedAside");
    await(healthy, "GET", "/keelson/v1/status", "", "200", "\"steppedAside\":true");
  }

  private static MemoryDisk mount(Path disks, int index) throws IOException {
    return MemoryDisk.mount(Files.createDirectory(disks.resolve(Integer.toString(index))), DISK_MEGABYTES);
  }

  /** Leaves 100 MiB. */
  private static void fill(Path filler) throws IOException {
    var block = new byte[1 << 20];
    try (var out = Files.newOutputStream(filler)) {
      for (long free = Files.getFileStore(filler).getUsableSpace() >> 20; free > 100; free--) {
        out.write(block);
      }
    }
  }

  /** A pod has a grace period only on a node. */
  private static String pod(String name, boolean fenced) {
    return """
        {"metadata":{"name":"%s","annotations":{"keelson.dev/fencing":"%s"}},
        "spec":{"nodeName":"n1","containers":[{"name":"c","image":"nginx:1"}]}}""".formatted(name, fenced);
  }

  private static void await(ApiProcess server, String method, String path, String body, String code, String part) {
    var last = new AtomicReference<>("");
    Await.until(method + " " + path + " gives " + code + " with " + part, LIMIT, () -> last + "\n" + server.log(),
        () -> {
          var answer = new Curl(server).master(method, path, body);
          last.set(answer);
          return answer.endsWith("\n" + code) && answer.contains(part);
        });
  }
}
