package dev.keelson.setup.check;

import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The name of each check, in the order of the output. */
public enum Check {
  CONFIGURATION,
  ADDRESS,
  KERNEL,
  MODULES,
  CGROUPS,
  PROGRAMS,
  VERSIONS,
  UNITS,
  DIRECTORIES,
  DISK,
  REPLICATION,
  MEMORY,
  SWAP,
  CLOCK,
  PORTS,
  FIREWALL,
  SERVERS,
  TOKEN;

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Without a valid configuration, address and token, there is nothing that init or join could write. */
  boolean canBeIgnored() {
    return this != CONFIGURATION && this != ADDRESS && this != TOKEN;
  }

  /** Parses the values of {@code --ignore-checks}. */
  public static Set<Check> ignored(List<String> ids) {
    var known = Arrays.stream(values()).filter(Check::canBeIgnored).toList();
    var ignored = EnumSet.noneOf(Check.class);
    for (var id : ids) {
      var named = known.stream().filter(check -> id.equalsIgnoreCase("all") || id.equalsIgnoreCase(check.id()))
          .toList();
      if (named.isEmpty()) {
        throw new UserError("invalid value " + GoQuote.quote(id) + " for --ignore-checks: give all, or any of "
            + known.stream().map(Check::id).collect(Collectors.joining(", ")));
      }
      ignored.addAll(named);
    }
    return ignored;
  }

  public Finding ok(String message) {
    return new Finding(this, Finding.Status.OK, message, "");
  }

  public Finding skipped(String message, String fix) {
    return new Finding(this, Finding.Status.SKIPPED, message, fix);
  }

  public Finding warning(String message, String fix) {
    return new Finding(this, Finding.Status.WARNING, message, fix);
  }

  public Finding error(String message, String fix) {
    return new Finding(this, Finding.Status.ERROR, message, fix);
  }

  Finding problem(boolean isError, String message, String fix) {
    return isError ? error(message, fix) : warning(message, fix);
  }
}
