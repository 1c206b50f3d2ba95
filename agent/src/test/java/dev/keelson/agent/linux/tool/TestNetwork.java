package dev.keelson.agent.linux.tool;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Machines on a wire, and pods on the machines. Machine {@code i} is 10.99.0.i, its pods are 10.244.i.2 and up behind
 * the bridge {@code cni0}. Nothing leads out of it.
 */
public final class TestNetwork implements AutoCloseable {
  private static final AtomicInteger COUNT = new AtomicInteger();

  private final String prefix = "keelson-test-" + ProcessHandle.current().pid() + "-" + COUNT.incrementAndGet() + "-";
  private final Map<String, Space> spaces = new LinkedHashMap<>();
  private int links;
  private boolean six;

  /** Skips the test if this process may not create network namespaces. */
  private static void assumeAllowed() throws IOException {
    assumeTrue(Files.isWritable(Path.of("/run")) && Files.getOwner(Path.of("/proc/self")).getName().equals("root")
        && Files.isWritable(Path.of("/proc/sys/net/ipv4/ip_forward")), "network namespaces need root");
  }

  /** Machines 1 to {@code machines}, each with its pods. Skips the test where that is not permitted. */
  public TestNetwork build(int machines, int podsEach) throws Exception {
    assumeAllowed();
    var wire = space("wire");
    ip(wire, "link add br0 type bridge", "link set br0 up");
    for (int i = 1; i <= machines; i++) {
      var machine = space("m" + i);
      connect(machine, "eth0", wire, "br0");
      ip(machine, "addr add 10.99.0." + i + "/24 dev eth0", "link add cni0 type bridge",
          "addr add 10.244." + i + ".1/24 dev cni0", "link set cni0 up", "route add default dev eth0");
      for (int pod = 2; pod < podsEach + 2; pod++) {
        var inside = space("p" + i + "." + pod);
        connect(inside, "eth0", machine, "cni0");
        ip(inside, "addr add 10.244." + i + "." + pod + "/24 dev eth0", "route add default via 10.244." + i + ".1");
      }
    }
    return this;
  }

  /** Gives them addresses of IPv6, too: machine {@code i} is fd99::i, its pods are fd00:0:i::2 and up. */
  public TestNetwork addSix() throws Exception {
    six = true;
    for (var each : spaces.entrySet()) {
      var name = each.getKey().substring(1).split("\\.", 2);
      switch (each.getKey().charAt(0)) {
        case 'm' -> ip(each.getValue(), "addr add fd99::" + name[0] + "/64 dev eth0 nodad",
            "addr add fd00:0:" + name[0] + "::1/64 dev cni0 nodad", "route add ::/0 dev eth0");
        case 'p' -> ip(each.getValue(), "addr add fd00:0:" + name[0] + "::" + name[1] + "/64 dev eth0 nodad",
            "route add default via fd00:0:" + name[0] + "::1");
        default -> { }
      }
    }
    return this;
  }

  /**
   * Puts each machine on a network of its own, as 10.99.MACHINE.2 and fd99:MACHINE::2, and a router between them that
   * knows no pods. They stay on one wire, which changes nothing: nobody asks there for an address of another network.
   */
  public TestNetwork separate() throws Exception {
    var router = Objects.requireNonNull(spaces.get("wire"));
    router.tools().run("sysctl", "-q", "-w", "net.ipv4.ip_forward=1", "net.ipv4.conf.all.send_redirects=0",
        "net.ipv4.conf.br0.send_redirects=0");
    for (var name : List.copyOf(spaces.keySet())) {
      if (name.startsWith("m")) {
        var number = name.substring(1);
        ip(router, "addr add 10.99." + number + ".1/24 dev br0");
        var machine = machine(Integer.parseInt(number));
        ip(machine, "addr flush dev eth0 scope global", "addr add 10.99." + number + ".2/24 dev eth0",
            "route replace default via 10.99." + number + ".1");
        if (six) {
          router.tools().run("sysctl", "-q", "-w", "net.ipv6.conf.all.forwarding=1");
          ip(router, "addr add fd99:" + number + "::1/64 dev br0 nodad");
          ip(machine, "addr add fd99:" + number + "::2/64 dev eth0 nodad",
              "route replace default via fd99:" + number + "::1");
        }
      }
    }
    return this;
  }

  /** Routes between the pods of different machines, as an agent makes them. */
  public TestNetwork connectPods() throws Exception {
    var machines = spaces.keySet().stream()
        .filter(name -> name.startsWith("m")).map(name -> name.substring(1)).toList();
    for (var one : machines) {
      for (var other : machines) {
        if (!one.equals(other)) {
          ip(machine(Integer.parseInt(one)), "route add 10.244." + other + ".0/24 via 10.99.0." + other);
          if (six) {
            ip(machine(Integer.parseInt(one)), "route add fd00:0:" + other + "::/64 via fd99::" + other);
          }
        }
      }
    }
    return this;
  }

  /** The bridge {@code br0} that connects the machines. */
  public Space wire() {
    return Objects.requireNonNull(spaces.get("wire"));
  }

  public Space machine(int number) {
    return Objects.requireNonNull(spaces.get("m" + number));
  }

  /** The pod with the address 10.244.MACHINE.NUMBER; the first is 2. */
  public Space pod(int machine, int number) {
    return Objects.requireNonNull(spaces.get("p" + machine + "." + number));
  }

  private Space space(String name) throws Exception {
    var space = new Space(prefix + name);
    Tools.HOST.run("ip", "netns", "add", space.name());
    spaces.put(name, space);
    ip(space, "link set lo up");
    return space;
  }

  private void connect(Space space, String device, Space hub, String bridge) throws Exception {
    var port = "v" + links++;
    ip(hub, "link add " + port + " type veth peer name " + device + " netns " + space.name(),
        "link set " + port + " master " + bridge + " up", "link set " + port + " type bridge_slave hairpin on");
    ip(space, "link set " + device + " up");
  }

  private static void ip(Space space, String... commands) throws Exception {
    Tools.HOST.runWithInput(String.join("\n", commands) + "\n", "ip", "-netns", space.name(), "-batch", "-");
  }

  @Override
  public void close() throws IOException {
    var left = new ArrayList<String>();
    for (var space : List.copyOf(spaces.values()).reversed()) {
      try {
        Tools.HOST.run("ip", "netns", "del", space.name());
      } catch (ToolFailure failed) {
        left.add(failed.getMessage());
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
        left.add(space.name());
      }
    }
    spaces.clear();
    if (!left.isEmpty()) {
      throw new IOException("namespaces are left: " + left);
    }
  }
}
