package dev.keelson.etcdctl.v3.session;

import dev.keelson.etcdctl.command.Flag;
import java.util.List;

/** The flags that every command accepts; all except help can also be set by {@code ETCDCTL_*}. */
public final class GlobalFlags {
  public static final List<Flag> ALL = List.of(
      Flag.texts("endpoints", "127.0.0.1:2379", "comma-separated client addresses of the members"),
      Flag.text("write-out", "simple", "output format: simple, table, json, fields or protobuf").letter('w'),
      Flag.bool("hex", "print keys and values in hexadecimal"),
      Flag.duration("dial-timeout", "2s", "time to wait for a connection"),
      Flag.duration("command-timeout", "5s", "time to wait for a short command, in addition to --dial-timeout"),
      Flag.duration("keepalive-time", "2s", "interval between pings on an idle connection"),
      Flag.duration("keepalive-timeout", "6s", "time to wait for the response to a ping"),
      Flag.number("max-request-bytes", 0, "maximum request size in bytes (0: the server's limit)"),
      Flag.number("max-recv-bytes", 0, "maximum response size in bytes (0: no limit)"),
      Flag.text("user", "", "user[:password]; prompts for the password if it is omitted"),
      Flag.text("password", "", "password, if --user does not include it"),
      Flag.text("auth-jwt-token", "", "authentication token to send, instead of --user and --password"),
      Flag.text("cacert", "", "CA certificate file for verifying servers"),
      Flag.text("cert", "", "TLS client certificate file"),
      Flag.text("key", "", "private key file for --cert"),
      Flag.bool("insecure-skip-tls-verify", "accept any server certificate (insecure; for tests only)"),
      new Flag("insecure-transport", '\0', Flag.Kind.TRUTH, "true",
          "use no TLS for endpoints without a scheme, unless TLS files are given"),
      new Flag("insecure-discovery", '\0', Flag.Kind.TRUTH, "true", "also use SRV records of endpoints without TLS"),
      Flag.text("discovery-srv", "", "DNS domain whose SRV records list the endpoints").letter('d'),
      Flag.text("discovery-srv-name", "", "suffix of the SRV service name"),
      Flag.bool("debug", "print the settings in use to stderr"));

  public static final Flag HELP = Flag.bool("help", "print the command's help").letter('h');

  private GlobalFlags() {}
}
