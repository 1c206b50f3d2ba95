package dev.keelson.etcdctl.v3.client;

import dev.keelson.base.GoQuote;
import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.grpc.Status;
import dev.keelson.etcdctl.terminal.Terminal;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Prints the line that etcd's client logs for every failed attempt, including the last one. Thread-safe. */
public final class RetryLog {
  private final Terminal terminal;
  private final Supplier<RandomGenerator> random;
  private @Nullable UUID clientId;

  /** @param random used at the first failure only: most commands have none, and creating it is slow */
  public RetryLog(Terminal terminal, Supplier<RandomGenerator> random) {
    this.terminal = terminal;
    this.random = random;
  }

  void failed(List<String> endpoints, boolean direct, int attempt, Status status) {
    var target = direct ? "passthrough:///" : "endpoint://client-" + clientId() + "/";
    terminal.printError("{\"level\":\"warn\",\"ts\":\"" + timestamp() + "\","
        + "\"caller\":\"clientv3/retry_interceptor.go:62\",\"msg\":\"retrying of unary invoker failed\",\"target\":"
        + GoQuote.quote(target + authority(endpoints, direct)) + ",\"attempt\":" + attempt
        + ",\"error\":" + GoQuote.quote(status.toString()) + "}");
  }

  /** Returns the ID that all log lines share, even if several calls fail at once. */
  private synchronized UUID clientId() {
    if (clientId == null) {
      var generator = random.get();
      clientId = new UUID(generator.nextLong(), generator.nextLong());
    }
    return clientId;
  }

  /** Returns the first endpoint without its scheme, except for a direct client's Unix socket. */
  private static String authority(List<String> endpoints, boolean direct) {
    var first = endpoints.isEmpty() ? "" : endpoints.getFirst();
    var mark = first.indexOf("://");
    return mark < 0 || (direct && first.startsWith("unix")) ? first : first.substring(mark + 3);
  }

  /** Formats the time by hand, because Java's formatters cost more than the rest of the command. */
  private String timestamp() {
    var now = ZonedDateTime.ofInstant(SystemTime.CLOCK.instant(), ZoneId.systemDefault());
    var offset = now.getOffset().getTotalSeconds() / 60;
    var zone = offset == 0 ? "Z" : (offset < 0 ? "-" : "+") + twoDigits(Math.abs(offset) / 60)
        + twoDigits(Math.abs(offset) % 60);
    return now.getYear() + "-" + twoDigits(now.getMonthValue()) + "-" + twoDigits(now.getDayOfMonth()) + "T"
        + twoDigits(now.getHour()) + ":" + twoDigits(now.getMinute()) + ":" + twoDigits(now.getSecond()) + "."
        + String.valueOf(1_000 + now.getNano() / 1_000_000).substring(1) + zone;
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : Integer.toString(number);
  }
}
