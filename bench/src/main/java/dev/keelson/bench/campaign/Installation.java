package dev.keelson.bench.campaign;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Installs the package on three machines, joins them, and applies the applications. */
record Installation(Machines machines, Progress progress, Map<String, String> environment) {
  private static final int TEMPLATE = 9;
  /** The disk is a sparse file. An upgrade needs six times the package's size, and a tenth of the disk. */
  private static final int DISK_MIB = 6144;
  /** By default, as in Kubernetes, a node reports a full disk for five more minutes. */
  private static final String SHORT_PRESSURE = " --eviction-pressure-transition-period=10s";
  private static final Pattern TICKET = Pattern.compile("keelson join --as=server (\\S+)");

  void install(Path deb, Plan plan) throws IOException, InterruptedException {
    progress.log("installing " + deb.getFileName());
    var share =
        new ArrayList<>(List.of("bench/scripts/campaign-share.sh", machines.share().toString(), deb.toString()));
    if (plan.has(Kind.UPGRADE)) {
      share.add("upgrade");
    }
    Machines.run(Machines.TIMEOUT, share).check();
    prepareTemplate();
    for (int machine : Machines.ALL) {
      Files.createDirectories(machines.disk(machine).resolveSibling(""));
      Machines.run(Machines.TIMEOUT,
          List.of("cp", "--sparse=always", machines.disk(TEMPLATE).toString(), machines.disk(machine).toString()))
          .check();
      machines.control("up", machine);
    }
    Files.delete(machines.disk(TEMPLATE));
    join(plan.witness());
    progress.log("starting the applications");
    machines.kubectl(Machines.TIMEOUT, "wait", "--for=condition=Ready", "--timeout=10m", "nodes", "--all").check();
    machines.kubectl(Machines.TIMEOUT, "apply", "-f", machines.share().resolve("campaign.yaml").toString()).check();
  }

  private void prepareTemplate() throws IOException, InterruptedException {
    machines.control("disk", TEMPLATE, DISK_MIB);
    machines.control("up", TEMPLATE);
    Files.writeString(machines.share().resolve("keelson-server"),
        "KEELSON_JAVA_OPTS=" + environment.getOrDefault("KEELSON_JAVA_OPTS", "") + "\n");
    machines.runOn(TEMPLATE, """
        systemctl mask keelson-aot
        KEELSON_AOT=off dpkg -i /mnt/keelson.deb
        cp /mnt/keelson-server /etc/default
        cp /mnt/journal-copy.service /etc/systemd/system
        systemctl enable journal-copy""");
    if (!"off".equals(environment.get("KEELSON_AOT"))) {
      progress.log("training the AOT caches");
      machines.runOn(TEMPLATE, "/usr/lib/keelson/lib/train.sh");
    }
    machines.runOn(TEMPLATE, "sync --file-system /var/lib");
    machines.control("cut", TEMPLATE);
  }

  private void join(boolean witness) throws IOException, InterruptedException {
    progress.log("starting " + (witness ? "two servers and a witness" : "three servers"));
    var image = "install -D -t /var/lib/keelson-agent/images /mnt/probe.tar; sync --file-system /var/lib; ";
    var printed = machines.runOn(1, image + "keelson init --api-virtual-address=10.0.0.100"
        + " --load-balancer-pool=10.0.0.200-10.0.0.210" + SHORT_PRESSURE);
    var ticket = TICKET.matcher(printed);
    if (!ticket.find()) {
      throw new IOException("keelson init printed no command for further servers: " + printed);
    }
    var asServer = image + "keelson join --as=server " + ticket.group(1) + SHORT_PRESSURE;
    machines.runOn(2, asServer);
    machines.runOn(3, witness ? "keelson join --as=witness " + ticket.group(1) : asServer);
    machines.runOn(1, "cp /var/lib/keelson/pki/{admin.conf,ca.crt} /mnt");
  }
}
