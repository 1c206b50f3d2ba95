package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Kubeconfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists the certificates of a server. It reads the files each time, so the server need not be running.
 *
 * @param flags the file that a flag names, by the flag's name without dashes
 */
public record ServerCertificates(Path certDir, Function<String, Optional<Path>> flags) {
  private static final String ROTATE = "run \"keelson certs rotate-ca\"";
  private static final List<String> OPERATOR_FLAGS = List.of("tls-cert-file", "client-ca-file",
      "requestheader-client-ca-file", "proxy-client-cert-file", "kubelet-client-certificate",
      "kubelet-certificate-authority", "cluster-signing-cert-file", "root-ca-file", "cert-file", "trusted-ca-file",
      "peer-cert-file", "peer-trusted-ca-file");

  /** Lists the certificates whose files exist. */
  public List<ListedCertificate> list() {
    var listed = new ArrayList<ListedCertificate>();
    addCa(listed, "ca", "apiserver", "tls-cert-file");
    for (var name : List.of("admin.conf", "controller-manager.conf", "scheduler.conf")) {
      var file = flags.apply("write-kubeconfig").filter(_ -> name.equals("admin.conf")).orElse(certDir.resolve(name));
      if (Files.exists(file)) {
        listed.add(ListedCertificate.read(name, file, "", ServerCertificates::kubeconfigCertificate));
      }
    }
    addCa(listed, "etcd/ca", "etcd/peer", "peer-cert-file");
    addCa(listed, "front-proxy-ca", "front-proxy-client", "proxy-client-cert-file");
    for (var flag : OPERATOR_FLAGS) {
      operatorFile(flag).ifPresent(file -> listed.add(ListedCertificate.read("--" + flag, file,
          "replace the file, and restart the server", ServerCertificates::firstToExpire)));
    }
    return listed;
  }

  /** A flag whose certificate a rotation would invalidate, because one of the rotated CAs has signed it. */
  Optional<String> flagSignedByRotatedCa() throws IOException {
    var rotated = new ArrayList<X509Certificate>();
    for (var name : List.of("ca", "etcd/ca", "front-proxy-ca")) {
      if (Files.exists(certDir.resolve(name + ".key")) && Files.exists(certDir.resolve(name + ".crt"))) {
        rotated.add(Certificates.read(certDir.resolve(name + ".crt")).getFirst());
      }
    }
    for (var flag : List.of("peer-cert-file", "cert-file", "proxy-client-cert-file", "kubelet-client-certificate")) {
      var file = operatorFile(flag);
      if (file.isPresent() && Certificates.read(file.get()).stream()
          .anyMatch(own -> rotated.stream().anyMatch(ca -> Certificates.isSignedBy(own, ca)))) {
        return Optional.of(flag);
      }
    }
    return Optional.empty();
  }

  /** Returns the file that a flag names; empty if the flag is unset or names a generated file. */
  private Optional<Path> operatorFile(String flag) {
    return flags.apply(flag).filter(file -> List.of("ca.crt", "etcd/ca.crt", "etcd/peer.crt").stream()
        .noneMatch(own -> certDir.resolve(own).toAbsolutePath().equals(file.toAbsolutePath())));
  }

  private void addCa(List<ListedCertificate> listed, String ca, String leaf, String leafFlag) {
    boolean signs = Files.exists(certDir.resolve(ca + ".key"));
    var replace = "replace the file";
    add(listed, ca, signs ? ROTATE : replace);
    add(listed, ca + "-next", ROTATE);
    add(listed, ca + "-previous", "run \"keelson certs rotate-ca --finish\"");
    if (operatorFile(leafFlag).isEmpty()) {
      add(listed, leaf, signs ? "" : replace);
    }
  }

  private void add(List<ListedCertificate> listed, String name, String remedy) {
    var file = certDir.resolve(name + ".crt");
    if (Files.exists(file)) {
      listed.add(ListedCertificate.read(name, file, remedy, own -> Certificates.read(own).getFirst()));
    }
  }

  private static X509Certificate firstToExpire(Path file) throws IOException {
    return Certificates.read(file).stream().min(Comparator.comparing(X509Certificate::getNotAfter)).orElseThrow();
  }

  /** The client certificate in a kubeconfig file that keelson has written. */
  public static X509Certificate kubeconfigCertificate(Path file) throws IOException {
    return Kubeconfig.read(file).orElseThrow(() -> new IOException(file + " has no client certificate"))
        .identity().certificate();
  }
}
