package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.base.UserError;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/** The flags of {@code keelson server} that a witness honours: those of its member and its files. */
public final class WitnessFlags {
  private static final Set<String> SUPPORTED = Set.of(
      "witness", "join", "config", "cert-dir", "advertise-address", "write-kubeconfig", "insecure-client-urls",
      "auto-repair");

  private WitnessFlags() {}

  /** Whether a witness honours a flag, named without dashes, that is not one of etcd's. */
  public static boolean applies(String name) {
    return SUPPORTED.contains(name);
  }

  /** The error for a flag that it does not honour. */
  public static String refusal(String name) {
    return "--" + name + " does not apply to a witness, which only runs a member of the store: remove it";
  }

  /** Throws a UserError for a command that cannot start a witness. */
  static void check(ParseResult parsed, Settings settings, boolean joins) {
    for (var option : parsed.matchedOptions()) {
      var name = option.longestName().substring(2);
      if (!applies(name)) {
        throw new UserError(refusal(name));
      }
    }
    if (settings.cluster().forced() || !(joins || NewMember.exists(settings.member().dataDirectory()))) {
      throw new UserError("a witness cannot create a cluster: start it with --join, and without --force-new-cluster");
    }
  }
}
