package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.client.https.LearnedServers;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --master} of kube-controller-manager and kube-scheduler. */
final class MasterFlag {
  @Option(names = "--master", paramLabel = "URL", converter = HttpsUrl.class,
      description = "HTTPS URL of the API server, instead of the one in the kubeconfig, which still provides the"
          + " credentials and the CA.")
  @Nullable String url;

  /** Call it once logging is set up. */
  LearnedServers servers() {
    if (url != null) {
      LoggerFactory.getLogger(MasterFlag.class)
          .warn("--master replaces the server of every kubeconfig with {}, so there is no failover to others", url);
    }
    return new LearnedServers(Optional.ofNullable(url));
  }

  /** Rejects the value while the command line is parsed: guides that use http:// also have no --kubeconfig. */
  static final class HttpsUrl implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.matches("https://[\\w.:\\[\\]-]+/?") || URI.create(text).getHost() == null) {
        throw new TypeConversionException("'" + text + "' is not of the form https://HOST:PORT; the API server has no"
            + " insecure port, so use its secure port (usually 6443), and --kubeconfig for the credentials");
      }
      return text.replaceFirst("/$", "");
    }
  }
}
