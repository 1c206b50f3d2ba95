package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.config.LogSettings;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.operations.encryption.StandaloneEncryption;
import dev.keelson.orchestrator.storage.etcd.EtcdEndpoints;
import dev.keelson.orchestrator.storage.etcd.EtcdEndpoints.ClientCertificate;
import dev.keelson.orchestrator.storage.etcd.EtcdStore;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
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

  @Mixin
  RemovedApiFlags removed = new RemovedApiFlags();

  @Mixin
  VerbosityFlag verbosity = new VerbosityFlag();

  @Override
  public Integer call() throws Exception {
    var warnings = removed.applyTo(flags);
    var endpoints = EtcdEndpoints.of(etcdServers, Optional.ofNullable(etcdAuthority), etcdClient());
    var certDir = flags.certDir == null ? Path.of("keelson-pki") : flags.certDir;
    var program = new ApiProgram(flags, certDir, endpoints.addresses(), ApiProgram.InProcess.NONE);
    var log = new LogSettings(verbosity.level(), LogSettings.DEFAULT.outputs(), LogSettings.DEFAULT.json());
    return program.run(log, closer -> {
      warnings.forEach(LoggerFactory.getLogger(ApiServerCommand.class)::warn); // logging is set up only now
      var store = closer.add(EtcdStore.open(endpoints, SystemTime.CLOCK));
      return StandaloneEncryption.open(flags.encryption, certDir, store, SystemTime.CLOCK, closer);
    });
  }

  private Optional<ClientCertificate> etcdClient() {
    if ((etcdCertificate == null) != (etcdKey == null)) {
      throw new IllegalArgumentException("--etcd-certfile and --etcd-keyfile must be specified together");
    }
    return etcdCertificate == null || etcdKey == null
        ? Optional.empty() : Optional.of(new ClientCertificate(etcdCertificate, etcdKey));
  }
}
