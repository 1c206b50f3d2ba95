package dev.keelson.etcdctl.v3.session;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.terminal.Terminal;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** Writes lines in etcd's old log format (time, level, package, text), which etcdctl still uses for some messages. */
public final class LegacyLog {
  private final Terminal terminal;

  public LegacyLog(Terminal terminal) {
    this.terminal = terminal;
  }

  public void log(char level, String from, String text) {
    var now = ZonedDateTime.ofInstant(SystemTime.CLOCK.instant(), ZoneId.systemDefault());
    var stamp = now.getYear() + "-" + twoDigits(now.getMonthValue()) + "-" + twoDigits(now.getDayOfMonth()) + " "
        + twoDigits(now.getHour()) + ":" + twoDigits(now.getMinute()) + ":" + twoDigits(now.getSecond()) + "."
        + String.valueOf(1_000_000 + now.getNano() / 1_000).substring(1);
    terminal.printError(stamp + " " + level + " | " + from + ": " + text);
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : Integer.toString(number);
  }
}
