package dev.keelson.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;
import java.util.Locale;

/** {@code check perf}: writes for a minute, checks throughput and latency, and deletes its keys. */
final class PerfCommand {
  /** etcdctl's thresholds for passing. */
  private static final double THROUGHPUT_SHARE_MIN = 0.9;
  private static final double SLOWEST_SECONDS_MAX = 0.5;
  private static final double DEVIATION_SECONDS_MAX = 0.1;

  private PerfCommand() {}

  static void run(Session session) throws InterruptedException {
    var arguments = session.arguments();
    var load = PerfLoad.of(arguments.text("load"));
    var keys = new TestKeys(session);
    keys.requireNone(".");
    var result = new PerfRun(session.client(), load, keys.prefix(), session.terminal()).run();
    keys.delete();
    printVerdict(session, load, result);
  }

  private static void printVerdict(Session session, PerfLoad load, PerfRun.Result result) {
    var verdicts = List.of(
        printCheck(session, result.failures() == 0, "", "too many errors: " + result.failures()),
        printCheck(session, result.perSecond() >= THROUGHPUT_SHARE_MIN * load.writesPerSecond(),
            "Throughput is " + (long) result.perSecond() + " writes/s",
            "Throughput too low: " + (long) result.perSecond() + " writes/s"),
        printCheck(session, result.slowestSeconds() <= SLOWEST_SECONDS_MAX,
            "Slowest request took " + seconds(result.slowestSeconds()),
            "Slowest request took too long: " + seconds(result.slowestSeconds())),
        printCheck(session, result.deviationSeconds() <= DEVIATION_SECONDS_MAX,
            "Stddev is " + seconds(result.deviationSeconds()),
            "Stddev too high: " + seconds(result.deviationSeconds())));
    var good = !verdicts.contains(false);
    session.terminal().out().println(good ? "PASS" : "FAIL");
    if (!good) {
      throw Failure.silent(ExitCode.ERROR);
    }
  }

  private static boolean printCheck(Session session, boolean passes, String passText, String failText) {
    var text = passes ? passText : failText;
    if (!text.isEmpty()) {
      session.terminal().out().println((passes ? "PASS: " : "FAIL: ") + text);
    }
    return passes;
  }

  private static String seconds(double value) {
    return String.format(Locale.ROOT, "%.6fs", value);
  }

  /** Returns the value of every put: 1 KiB of zeros. */
  static ByteString value() {
    return ByteString.copyFrom(new byte[1_024]);
  }
}
