package dev.keelson.bench.proxy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.nftables.Rules;
import dev.keelson.base.time.SystemTime;
import java.util.Arrays;
import java.util.Locale;

/** {@code ./dev bench proxy}: measures Service updates, compared with kube-proxy's full rewrites. */
public final class ProxyBench {
  private static final int ROUNDS = 20;
  private static final int WARM_ROUNDS = 30;

  private ProxyBench() {}

  private interface Work {
    void run(int round) throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    int count = 10_000;
    for (var argument : arguments) {
      if (argument.matches("--services=[1-9]\\d{0,4}")) {
        count = Integer.parseInt(argument.substring("--services=".length()));
      } else if (!argument.equals("proxy")) {
        System.err.println("bench proxy: invalid argument " + argument + "; use --services=COUNT (default: 10000)");
        System.exit(2);
      }
    }
    run(count);
  }

  private static void run(int count) throws Exception {
    System.out.printf("%-52s %10s %12s %8s%n",
        count + " services with 2 endpoints", "Keelson", "full rewrite", "ratio");
    var half = new Services(count / 2 + 1).all().services();
    for (int i = 0; i < WARM_ROUNDS; i++) {
      Rules.all(half, Services.LOCATION, Family.IPV4);
    }
    row("build rules for half of them, ms",
        median(ROUNDS, _ -> Rules.all(half, Services.LOCATION, Family.IPV4)), 0);

    long empty = memory();
    var services = new Services(count);
    int one = count / 2;
    try (var kernel = new ScratchNamespace()) {
      var tables = kernel.nftables();
      double first = median(1, _ -> tables.apply(services.all()));
      double change = median(ROUNDS, round -> tables.apply(services.change(one, round + 1)));
      double megabytes = (memory() - empty) / 1e6;
      var script = ScratchNamespace.script(services.all());
      double whole = median(1, _ -> kernel.restore(script));
      var chains = kernel.iptables();
      chains.apply(services.all());
      double part = median(ROUNDS, round -> chains.apply(services.change(one, round + 1)));
      row("initial sync, nftables, ms", first, whole);
      row("one endpoint changed, nftables, ms", change, whole);
      row("one endpoint changed, iptables, ms", part, whole);
      row("memory of services and rules, MB", megabytes, 0);
    }
    var names = DnsBench.run(services, count, Math.min(100_000, count * 1_000));
    row("DNS, queries per CPU second", names.perSecondOfProcessor(), 0);
    row("DNS, p99, ms", names.p99Millis(), 0);
  }

  private static void row(String title, double ours, double theirs) {
    System.out.printf("%-52s %,10.1f %12s %8s%n", title, ours, theirs == 0 ? "-" : "%,.1f".formatted(theirs),
        theirs == 0 ? "-" : "%.4f".formatted(ours / theirs));
  }

  /** Returns the median duration in milliseconds. */
  private static double median(int rounds, Work work) throws Exception {
    var times = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      long begin = SystemTime.CLOCK.monotonicNanos();
      work.run(i);
      times[i] = (SystemTime.CLOCK.monotonicNanos() - begin) / 1e6;
    }
    Arrays.sort(times);
    return times[rounds / 2];
  }

  private static long memory() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      System.gc();
      Thread.sleep(50);
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
