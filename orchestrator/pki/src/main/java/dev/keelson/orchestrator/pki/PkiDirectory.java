package dev.keelson.orchestrator.pki;

import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.pki.ClusterKeys.FrontProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A directory with a cluster's keys, with the layout of kubeadm's {@code /etc/kubernetes/pki}: {@code ca},
 * {@code apiserver} ({@code .crt} and {@code .key}), {@code sa} ({@code .key} and {@code .pub}). Several servers may
 * share it or have copies: the first one generates missing files, the others read them. Thread-safe, through a lock on
 * the directory.
 */
public final class PkiDirectory {
  private static final String AUTHORITY = "ca";
  private static final String SERVING = "apiserver";
  private static final String AUTHORITY_NAME = "kubernetes";
  private static final String SERVING_NAME = "kube-apiserver";
  private static final String FRONT_PROXY_AUTHORITY = "front-proxy-ca";
  private static final String PEER = "peer";
  private static final String PEER_NAME = "keelson-peer";
  private static final String STORE_AUTHORITY_NAME = "etcd-ca";

  private final Path directory;
  private final Issuer issuer;
  private final InstantSource clock;

  public PkiDirectory(Path directory, Issuer issuer, InstantSource clock) {
    this.directory = directory;
    this.issuer = issuer;
    this.clock = clock;
  }

  /**
   * Reads the keys, generates missing ones, and renews certificates that are about to expire. Idempotent.
   *
   * @throws IOException when a file cannot be read or written; the message names it
   */
  public ClusterKeys ensure(KeyFlags flags, ServingNames names) throws IOException {
    try (var _ = SharedKeyFiles.lock(directory)) {
      var tokens = ensureTokenKeys(flags);
      if (flags.clientCaFile().isPresent() && flags.tlsCertFile().isPresent()) {
        var serving = operatorIdentity(flags).orElseThrow();
        var authorities = Certificates.read(flags.clientCaFile().get());
        return new ClusterKeys(serving, roots(serving, authorities), authorities, Optional.empty(),
            ensureFrontProxy(flags.frontProxy()), tokens);
      }
      var authority = ensureCa(AUTHORITY, AUTHORITY_NAME);
      var own = trusted(AUTHORITY);
      var provided = operatorIdentity(flags);
      var serving = provided.isPresent() ? provided.get() : ensureServing(authority, names);
      var clientAuthorities = flags.clientCaFile().isPresent() ? Certificates.read(flags.clientCaFile().get()) : own;
      return new ClusterKeys(serving, provided.isPresent() ? roots(serving, own) : own, clientAuthorities,
          Optional.of(authority), ensureFrontProxy(flags.frontProxy()), tokens);
    }
  }

  /** Creates the keys that the servers of a cluster share, and nothing that depends on one server's names. */
  public void ensureShared(KeyFlags flags) throws IOException {
    try (var _ = SharedKeyFiles.lock(directory)) {
      var _ = ensureTokenKeys(flags);
      if (flags.clientCaFile().isEmpty() || flags.tlsCertFile().isEmpty()) {
        var _ = ensureCa(AUTHORITY, AUTHORITY_NAME);
      }
      var _ = ensureFrontProxy(flags.frontProxy());
    }
  }

  /**
   * Records the names that the operator adds to the API server's certificate. {@link #ensure} keeps every name of a
   * certificate, so if one of the former names is gone, the certificate is deleted.
   */
  public void setExtraNames(ServingNames extra) throws IOException {
    var file = directory.resolve(SERVING + ".san");
    var names = Stream.concat(extra.hosts().stream(), extra.addresses().stream().map(InetAddress::getHostAddress))
        .toList();
    try (var _ = SharedKeyFiles.lock(directory)) {
      var former = TextFile.textIfExists(file).lines().toList();
      if (!names.containsAll(former)) {
        Files.deleteIfExists(directory.resolve(SERVING + ".crt"));
      }
      if (!names.equals(former)) {
        AtomicFile.writePublic(file, names.stream().map(name -> name + "\n").collect(Collectors.joining()));
      }
    }
  }

  /**
   * Creates the keys for connections between members of the store: {@code ca} and {@code peer}. They need a directory
   * of their own, with a CA that signs nothing else, because such a certificate gives access to all data.
   *
   * @throws IOException also if a copy of the directory lacks the CA's key and a certificate that it would have to sign
   */
  public void ensurePeer(ServingNames names) throws IOException {
    try (var _ = SharedKeyFiles.lock(directory)) {
      boolean signs = Files.exists(directory.resolve(AUTHORITY + ".key"));
      var existing = readIssued(PEER, AUTHORITY);
      if (!signs && Files.exists(directory.resolve(AUTHORITY + ".crt"))) {
        if (existing.isEmpty()) {
          throw new IOException(directory + " has ca.crt without ca.key: copy that key too, or give this member"
              + " peer.crt and peer.key");
        }
        return;
      }
      var authority = ensureCa(AUTHORITY, STORE_AUTHORITY_NAME);
      if (existing.isEmpty()) {
        write(PEER, issuer.issue(authority, CertificateSpec.peer(PEER_NAME, names)));
        return;
      }
      // Names that other members put into the certificate stay in it: they read it again when it changes.
      var known = Certificates.names(existing.get().certificate());
      if (!known.covers(names) || !isUsable(existing.get(), authority.certificate())) {
        write(PEER, issuer.issue(authority, CertificateSpec.peer(PEER_NAME, known.union(names))));
      }
    }
  }

  private FrontProxy ensureFrontProxy(FrontProxyFiles files) throws IOException {
    var callers = files.callerAuthorities().isPresent()
        ? Certificates.read(files.callerAuthorities().get()) : List.<X509Certificate>of();
    if (files.certificate().isPresent() && files.key().isPresent()) {
      return new FrontProxy(Identity.read(files.certificate().get(), files.key().get()), callers, callers);
    }
    var own = ensureFrontProxy();
    return new FrontProxy(own.identity(),
        Stream.concat(callers.stream(), own.authorities().stream()).distinct().toList(), callers);
  }

  private FrontProxy ensureFrontProxy() throws IOException {
    var own = readIssued(FrontProxy.NAME, FRONT_PROXY_AUTHORITY);
    if (own.isPresent() && isKeyElsewhere(FRONT_PROXY_AUTHORITY)) {
      return new FrontProxy(own.get(), Certificates.read(directory.resolve(FRONT_PROXY_AUTHORITY + ".crt")), List.of());
    }
    var authority = ensureCa(FRONT_PROXY_AUTHORITY, FRONT_PROXY_AUTHORITY);
    var existing = own.filter(identity -> isUsable(identity, authority.certificate()));
    var identity = existing.isPresent() ? existing.get() : write(FrontProxy.NAME,
        issuer.issue(authority, CertificateSpec.client(FrontProxy.NAME, List.of(), PkiLimits.LIFETIME)));
    return new FrontProxy(identity, trusted(FRONT_PROXY_AUTHORITY), List.of());
  }

  /** Creates a kubeconfig file for a user if it is missing, does not match or is about to expire. */
  public void ensureKubeconfig(Path file, String server, ClusterKeys keys, CertificateSpec user) throws IOException {
    ensureKubeconfig(file, server, keys, user, Keys::generateEc);
  }

  /** Creates a person's kubeconfig, with an RSA key as in kubeadm: some clients, such as Spark 3, read no other. */
  public void ensurePersonalKubeconfig(Path file, String server, ClusterKeys keys, CertificateSpec user)
      throws IOException {
    ensureKubeconfig(file, server, keys, user, () -> Keys.generateRsa(PkiLimits.PERSONAL_KEY_BITS));
  }

  private void ensureKubeconfig(Path file, String server, ClusterKeys keys, CertificateSpec user,
      Supplier<KeyPair> newKeys) throws IOException {
    var signer = keys.signer().orElseThrow(
        () -> new IOException("cannot create " + file + ": the key of the cluster's CA is not in " + directory));
    Predicate<Kubeconfig> isCurrent =
        existing -> existing.isFor(server, keys.rootAuthorities(), user)
        && isUsable(existing.identity(), signer.certificate());
    if (readKubeconfig(file).filter(isCurrent).isPresent()) {
      return;
    }
    // Before the lock, because an RSA key takes up to a second, and the servers of a local cluster each need one.
    var identity = issuer.issue(signer, user, newKeys.get());
    try (var _ = SharedKeyFiles.lock(directory)) {
      if (readKubeconfig(file).filter(isCurrent).isEmpty()) {
        AtomicFile.writeSecret(file,
            new Kubeconfig(server, keys.rootAuthorities(), user.commonName(), identity).yaml());
      }
    }
  }

  /**
   * Returns empty if the file is damaged, but throws if it is outside this directory: it may hold other credentials.
   */
  private Optional<Kubeconfig> readKubeconfig(Path file) throws IOException {
    var text = TextFile.textIfExists(file);
    boolean isOwn = file.startsWith(directory) || text.isEmpty();
    try {
      // Unlike kubectl, Java decodes base64 that has lost its last characters.
      return Kubeconfig.read(file).filter(_ -> !isOwn || text.endsWith("\n"));
    } catch (IOException damaged) {
      if (isOwn) {
        return Optional.empty();
      }
      throw new IOException(damaged.getMessage() + "; delete the file, and the server writes a new one", damaged);
    }
  }

  private static Optional<Identity> operatorIdentity(KeyFlags flags) throws IOException {
    return flags.tlsCertFile().isPresent() && flags.tlsPrivateKeyFile().isPresent()
        ? Optional.of(Identity.read(flags.tlsCertFile().get(), flags.tlsPrivateKeyFile().get()))
        : Optional.empty();
  }

  /** Returns our CA if it has signed the server's certificate; otherwise those that came with the certificate. */
  private static List<X509Certificate> roots(Identity serving, List<X509Certificate> authorities) {
    var signers = authorities.stream()
        .filter(authority -> Certificates.isSignedBy(serving.chain().getLast(), authority)).toList();
    return signers.isEmpty() ? List.of(serving.chain().getLast()) : signers;
  }

  private Identity ensureCa(String file, String name) throws IOException {
    if (isKeyElsewhere(file)) {
      throw new IOException(directory + " has " + file + ".crt without " + file + ".key: copy that key too. A new CA"
          + " would invalidate all certificates that the old one signed");
    }
    var existing = read(file);
    if (existing.isPresent() && isNotYetValid(existing.get())) {
      throw new IOException(directory.resolve(file + ".crt") + " is not valid until "
          + existing.get().certificate().getNotBefore().toInstant() + ", but the clock of this machine says "
          + clock.instant().truncatedTo(ChronoUnit.SECONDS) + "; set the clock, for example with \"timedatectl set-ntp"
          + " true\", or create the cluster again if the clock was wrong then");
    }
    if (existing.isEmpty()) {
      return write(file, issuer.createCa(name, PkiLimits.AUTHORITY_LIFETIME));
    }
    var own = existing.get().certificate();
    return new Identity(existing.get().key(),
        Stream.concat(Stream.of(own), Identity.crossCertificates(own, readIfExists(file + "-cross")).stream())
        .toList());
  }

  /** The common name of a generated CA, by its path in {@link SharedKeyFiles}. */
  static String authorityName(String path) {
    return path.equals(AUTHORITY) ? AUTHORITY_NAME
        : path.equals(FRONT_PROXY_AUTHORITY) ? FRONT_PROXY_AUTHORITY : STORE_AUTHORITY_NAME;
  }

  /** The CA that signs, and the other one of a rotation; not the CA's own issuers, which the file may have too. */
  private List<X509Certificate> trusted(String file) throws IOException {
    var all = readIfExists(file);
    var others = Stream.concat(readIfExists(file + "-next").stream(), readIfExists(file + "-previous").stream());
    return Stream.concat(Stream.of(all.getFirst()), others.filter(all::contains)).distinct().toList();
  }

  private List<X509Certificate> readIfExists(String name) throws IOException {
    var file = directory.resolve(name + ".crt");
    return Files.exists(file) ? Certificates.read(file) : List.of();
  }

  /** Whether only the certificate is here. An interrupted start leaves only the key, never only the certificate. */
  private boolean isKeyElsewhere(String file) {
    return Files.exists(directory.resolve(file + ".crt")) && !Files.exists(directory.resolve(file + ".key"));
  }

  /** Reads or issues the serving certificate, keeping the names that other servers have added. */
  private Identity ensureServing(Identity authority, ServingNames names) throws IOException {
    var existing = readIssued(SERVING, AUTHORITY);
    if (existing.isEmpty()) {
      return write(SERVING, issuer.issue(authority, CertificateSpec.server(SERVING_NAME, names)));
    }
    var known = Certificates.names(existing.get().certificate());
    return known.covers(names) && isUsable(existing.get(), authority.certificate()) ? existing.get()
        : write(SERVING, issuer.issue(authority, CertificateSpec.server(SERVING_NAME, known.union(names))));
  }

  private boolean isUsable(Identity identity, X509Certificate authority) {
    return Certificates.isSignedBy(identity.certificate(), authority) && !isNotYetValid(identity)
        && Certificates.expiresAfter(identity.certificate(), clock.instant().plus(PkiLimits.RENEWAL_BEFORE));
  }

  /** Whether the certificate is not valid yet: the clock is behind, or was ahead when it was issued. */
  private boolean isNotYetValid(Identity identity) {
    return clock.instant().isBefore(identity.certificate().getNotBefore().toInstant());
  }

  /** Returns empty if either file is missing, as after an interrupted start. */
  private Optional<Identity> read(String name) throws IOException {
    var certificateFile = directory.resolve(name + ".crt");
    var keyFile = directory.resolve(name + ".key");
    return Files.exists(certificateFile) && Files.exists(keyFile)
        ? Optional.of(Identity.read(certificateFile, keyFile))
        : Optional.empty();
  }

  /** Also returns empty for a damaged file, if the CA's key is here to issue a replacement. */
  private Optional<Identity> readIssued(String name, String authority) throws IOException {
    try {
      return read(name);
    } catch (IOException damaged) {
      if (Files.isReadable(directory.resolve(authority + ".key"))) {
        return Optional.empty();
      }
      throw new IOException(damaged.getMessage() + "; replace " + name + ".crt and " + name + ".key, or provide "
          + authority + ".key, so that the server issues them", damaged);
    }
  }

  /** The old certificate is deleted first, because a key without a certificate is ignored. */
  private Identity write(String name, Identity identity) throws IOException {
    Files.deleteIfExists(directory.resolve(name + ".crt"));
    AtomicFile.writeSecret(directory.resolve(name + ".key"), Keys.pem(identity.key()));
    AtomicFile.writePublic(directory.resolve(name + ".crt"), Certificates.pem(identity.chain()));
    return identity;
  }

  private TokenKeys ensureTokenKeys(KeyFlags flags) throws IOException {
    var named = TokenKeys.fromFlags(flags);
    if (named.isPresent()) {
      return named.get();
    }
    var keyFile = directory.resolve("sa.key");
    var publicFile = directory.resolve("sa.pub");
    if (!Files.exists(keyFile)) {
      Files.deleteIfExists(publicFile);
      AtomicFile.writeSecret(keyFile, Keys.pem(Keys.generateRsa(PkiLimits.TOKEN_KEY_BITS).getPrivate()));
    }
    if (!Files.exists(publicFile)) {
      AtomicFile.writePublic(publicFile, Keys.pem(Keys.readPublic(keyFile).getFirst()));
    }
    return new TokenKeys(Keys.readPrivate(keyFile), Keys.readPublic(publicFile));
  }
}
