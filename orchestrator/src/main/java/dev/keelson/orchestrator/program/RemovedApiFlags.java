package dev.keelson.orchestrator.program;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags of kube-apiserver that older guides use, and that Kubernetes has removed or deprecated since. */
final class RemovedApiFlags {
  /** Admission plugins in older guides that no longer exist, and what has taken their place. */
  private static final Map<String, String> REMOVED_PLUGINS = Map.of(
      "SecurityContextDeny", "label namespaces with pod-security.kubernetes.io/enforce instead",
      "Initializers", "use admission webhooks instead",
      "PersistentVolumeLabel", "it only labelled the disks of cloud providers");

  @Option(names = "--admission-control", paramLabel = "NAME", split = ",", hidden = true,
      description = "Former name of --enable-admission-plugins.")
  List<String> plugins = List.of();

  @Option(names = "--apiserver-count", paramLabel = "COUNT", hidden = true, description = "Has no effect.")
  @Nullable Integer serverCount;

  @Option(names = "--enable-swagger-ui", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true", hidden = true,
      description = "Has no effect.")
  boolean swaggerUi;

  @Option(names = "--insecure-bind-address", paramLabel = "IP", hidden = true, description = "Has no effect.")
  @Nullable String insecureAddress;

  @Option(names = "--insecure-port", paramLabel = "PORT", hidden = true, description = "Must be 0.")
  int insecurePort;

  /** Sets today's equivalents, and returns a warning for everything that does not work as it used to. */
  List<String> applyTo(ApiFlags flags) {
    if (insecurePort != 0) {
      throw new UserError("--insecure-port must be 0, because the API is served only over HTTPS: give clients a"
          + " kubeconfig for --secure-port, or run \"kubectl proxy --port=" + insecurePort + "\"");
    }
    var warnings = new ArrayList<String>();
    if (!plugins.isEmpty()) {
      flags.enabledPlugins = Stream.concat(flags.enabledPlugins.stream(),
          plugins.stream().filter(name -> !REMOVED_PLUGINS.containsKey(name))).toList();
      warnings.add("--admission-control is treated as --enable-admission-plugins: the default plugins stay enabled,"
          + " and the order is ignored");
      plugins.stream().filter(REMOVED_PLUGINS::containsKey).forEach(name -> warnings.add(
          "The admission plugin " + name + " no longer exists and is not enforced; " + REMOVED_PLUGINS.get(name)));
    }
    if (serverCount != null) {
      warnings.add("--apiserver-count is not needed: each running API server adds itself to the Service kubernetes");
    }
    if (swaggerUi) {
      warnings.add("--enable-swagger-ui has no effect; the API's schema is at /openapi/v2 and /openapi/v3");
    }
    if (insecureAddress != null) {
      warnings.add("--insecure-bind-address has no effect: the API is served only over HTTPS, on --bind-address");
    }
    var keyFiles = flags.serviceAccountKeyFiles;
    if (flags.serviceAccountSigningKeyFile == null && !keyFiles.isEmpty() && hasPrivateKey(keyFiles.getFirst())) {
      flags.serviceAccountSigningKeyFile = keyFiles.getFirst(); // before Kubernetes 1.20, only controllers signed
      warnings.add("--service-account-signing-key-file is not set; signing tokens with the private key in "
          + keyFiles.getFirst());
    }
    return warnings;
  }

  private static boolean hasPrivateKey(Path file) {
    try {
      var _ = Keys.readPrivate(file);
      return true;
    } catch (IOException _) {
      return false; // the check of the key flags then asks for a signing key
    }
  }
}
