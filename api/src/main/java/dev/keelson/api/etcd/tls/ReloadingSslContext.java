package dev.keelson.api.etcd.tls;

import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TLS context that is created again when one of its files has been replaced. Thread-safe. */
final class ReloadingSslContext {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadingSslContext.class);

  private final TlsSettings.CertAndKey own;
  private final TlsSettings.Clients rules;
  private final boolean trustsAll;
  private final List<Path> files;
  private final AtomicReference<Loaded> loaded;

  /** {@code stamps} has the modification time and size of each file. */
  private record Loaded(List<String> stamps, SSLContext context) {}

  /** Reads the files. With {@code trustsAll}, accepts any certificate of the other side. */
  ReloadingSslContext(TlsSettings.CertAndKey own, TlsSettings.Clients rules, boolean trustsAll) throws IOException {
    this.own = own;
    this.rules = rules;
    this.trustsAll = trustsAll;
    this.files = Stream.of(own.certificate(), own.key(), rules.authorities(), rules.revoked())
        .filter(name -> !name.isEmpty()).map(Path::of).toList();
    this.loaded = new AtomicReference<>(new Loaded(stamps(), load()));
  }

  /** Returns the context from the current files, or the previous context while the files cannot be read. */
  SSLContext current() {
    Loaded last = loaded.get();
    List<String> stamps = stamps();
    if (stamps.equals(last.stamps)) {
      return last.context;
    }
    try {
      var next = new Loaded(stamps, load());
      loaded.set(next);
      LOG.info("reloaded TLS files: {}", files);
      return next.context;
    } catch (IOException unusable) {
      LOG.warn("failed to reload the changed TLS files; still using the previous ones: {}", unusable.getMessage());
      loaded.set(new Loaded(stamps, last.context));
      return last.context;
    }
  }

  private List<String> stamps() {
    var stamps = new ArrayList<String>();
    for (Path file : files) {
      try {
        stamps.add(Files.getLastModifiedTime(file) + " " + Files.size(file));
      } catch (IOException missing) {
        stamps.add("gone");
      }
    }
    return stamps;
  }

  private SSLContext load() throws IOException {
    try {
      var key = PemFiles.key(own.key());
      var chain = PemFiles.certificates(own.certificate());
      PemFiles.requirePair(chain.getFirst(), key);
      var context = SSLContext.getInstance("TLS");
      context.init(KeyStores.presenting(key, chain),
          new TrustManager[] {trustsAll ? new TrustAllCertificates() : clientVerifier()}, null);
      return context;
    } catch (GeneralSecurityException invalid) {
      throw new IOException(own.certificate() + " and " + own.key() + " cannot be used for TLS: "
          + invalid.getMessage(), invalid);
    }
  }

  private PeerVerifier clientVerifier() throws GeneralSecurityException, IOException {
    var signatures = PemFiles.trusting(rules.authorities());
    return new PeerVerifier(
        signatures, rules.revoked().isEmpty() ? Optional.empty() : Optional.of(PemFiles.revocations(rules.revoked())),
        rules);
  }
}
