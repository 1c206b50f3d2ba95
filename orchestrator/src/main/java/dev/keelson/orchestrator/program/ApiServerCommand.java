package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.config.LogSettings;
import dev.keelson.orchestrator.storage.etcd.EtcdEndpoints;
import dev.keelson.orchestrator.storage.etcd.EtcdEndpoints.ClientCertificate;
import dev.keelson.orchestrator.storage.etcd.EtcdStore;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keelson apiserver}: the API server on any store that speaks etcd's v3 API. */
@Command(
    name = "apiserver",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Runs only the Kubernetes API server, with an external etcd or Keelson store.",
    footer = {"", "Example: keelson apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=/etc/keelson/pki"})
public final class ApiServerCommand implements Callable<Integer> {
  @Option(names = "--etcd-servers", paramLabel = "URL", split = ",", required = true,
      description = "Client URLs of the store, separated by commas.")
  List<String> etcdServers = List.of();

  @Option(names = "--etcd-cafile", paramLabel = "FILE",
      description = "CA bundle for verifying the store's certificates (default: the system's trusted CAs).")
  @Nullable File etcdAuthority;

  @Option(names = "--etcd-certfile", paramLabel = "FILE",
      description = "Client certificate for connections to the store.")
  @Nullable File etcdCertificate;

  @Option(names = "--etcd-keyfile", paramLabel = "FILE", description = "Private key for --etcd-certfile.")
  @Nullable File etcdKey;

  @Mixin
  ApiFlags flags = new ApiFlags();

  @Override
  public Integer call() throws Exception {
    var endpoints = EtcdEndpoints.of(etcdServers, Optional.ofNullable(etcdAuthority), etcdClient());
    var program = new ApiProgram(flags, Path.of("keelson-pki"), endpoints.addresses(), ApiProgram.Inside.NOTHING);
    return program.run(LogSettings.DEFAULT, closing -> closing.add(EtcdStore.open(endpoints, SystemTime.CLOCK)));
  }

  private Optional<ClientCertificate> etcdClient() {
    if ((etcdCertificate == null) != (etcdKey == null)) {
      throw new IllegalArgumentException("--etcd-certfile and --etcd-keyfile must be specified together");
    }
    return etcdCertificate == null || etcdKey == null
        ? Optional.empty() : Optional.of(new ClientCertificate(etcdCertificate, etcdKey));
  }
}
