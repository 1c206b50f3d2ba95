package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.FrontProxyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of kube-apiserver for authenticating proxies and the aggregation layer. */
final class FrontProxyFlags {
  @Option(names = "--requestheader-client-ca-file", paramLabel = "FILE",
      description = "CA bundle for verifying authenticating proxies, which pass the user in request headers (default:"
          + " no proxy is trusted).")
  @Nullable Path callerAuthorities;

  @Option(names = "--requestheader-allowed-names", paramLabel = "NAME", split = ",",
      description = "Common names allowed in the client certificates of authenticating proxies (default: any).")
  List<String> proxies = List.of();

  @Option(names = "--requestheader-username-headers", paramLabel = "NAME", split = ",", defaultValue = "X-Remote-User",
      description = "Request headers that contain the user name (default: ${DEFAULT-VALUE}).")
  List<String> users = ProxyHeaders.DEFAULT.users();

  @Option(names = "--requestheader-uid-headers", paramLabel = "NAME", split = ",",
      description = "Request headers that contain the user's UID; must include X-Remote-Uid (default: none).")
  List<String> uids = List.of();

  @Option(names = "--requestheader-group-headers", paramLabel = "NAME", split = ",", defaultValue = "X-Remote-Group",
      description = "Request headers that contain the user's groups (default: ${DEFAULT-VALUE}).")
  List<String> groups = ProxyHeaders.DEFAULT.groups();

  @Option(names = "--requestheader-extra-headers-prefix", paramLabel = "PREFIX", split = ",",
      defaultValue = "X-Remote-Extra-",
      description = "Prefixes of request headers that contain extra user attributes (default: ${DEFAULT-VALUE}).")
  List<String> extraPrefixes = ProxyHeaders.DEFAULT.extraPrefixes();

  @Option(names = "--proxy-client-cert-file", paramLabel = "FILE",
      description = "Client certificate for connections to aggregated API servers (default: generated, with a separate"
          + " CA).")
  @Nullable Path certificate;

  @Option(names = "--proxy-client-key-file", paramLabel = "FILE",
      description = "Private key for --proxy-client-cert-file.")
  @Nullable Path key;

  /** Rejects settings that accept every user's certificate as a proxy's, which would allow any impersonation. */
  void check(ClusterKeys keys) throws IOException {
    boolean isShared = !Collections.disjoint(keys.clientAuthorities(), keys.frontProxy().callerAuthorities());
    if (isShared && headers().proxies().isEmpty()) {
      throw new IOException("--requestheader-client-ca-file contains a CA that also signs users' certificates, so any"
          + " user could impersonate any other: use a separate CA for proxies, or set --requestheader-allowed-names");
    }
    if (!headers().uids().isEmpty() && headers().uids().stream().noneMatch(ProxyHeaders.UID::equalsIgnoreCase)) {
      throw new IOException("--requestheader-uid-headers lacks X-Remote-Uid, in which aggregated API servers get the"
          + " UID: add it");
    }
  }

  FrontProxyFiles files() {
    return new FrontProxyFiles(
        Optional.ofNullable(callerAuthorities), Optional.ofNullable(certificate), Optional.ofNullable(key));
  }

  /** Returns the header settings, which are also published to aggregated API servers. */
  ProxyHeaders headers() {
    var defaults = ProxyHeaders.DEFAULT;
    return new ProxyHeaders(nonEmptyOr(proxies, callerAuthorities == null ? defaults.proxies() : List.of()),
        nonEmptyOr(users, defaults.users()), nonEmptyOr(uids, defaults.uids()), nonEmptyOr(groups, defaults.groups()),
        nonEmptyOr(extraPrefixes, defaults.extraPrefixes()));
  }

  /** Drops empty names: --requestheader-allowed-names="" means any name, and an empty prefix would match any header. */
  private static List<String> nonEmptyOr(List<String> names, List<String> otherwise) {
    var given = names.stream().map(String::strip).filter(name -> !name.isEmpty()).toList();
    return given.isEmpty() ? otherwise : given;
  }
}
