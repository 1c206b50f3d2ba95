package dev.keelson.etcdctl.tls;

import dev.keelson.base.worker.Threads;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Generates a P-256 key on a background thread while the caller sets up TLS. Every handshake needs one, and Java takes
 * a fifth of a short command's time for the first.
 */
final class CurvePreloader {
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private CurvePreloader() {}

  static void begin() {
    if (STARTED.compareAndSet(false, true)) {
      Threads.startPlatform("curve", CurvePreloader::preload);
    }
  }

  private static void preload() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      var _ = generator.generateKeyPair();
    } catch (GeneralSecurityException _) {
      // The handshake then does without this curve.
    }
  }
}
