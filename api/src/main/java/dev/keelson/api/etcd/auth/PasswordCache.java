package dev.keelson.api.etcd.auth;

import dev.keelson.base.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe cache of verified passwords. Clients of the v2 API send their password with every request, and bcrypt
 * would use a whole core for that.
 *
 * <p>The key is a digest of the password and its bcrypt hash, which contains the salt. Several keys share a slot, and
 * the newest one is kept. A changed password has another hash, so old entries no longer match.
 */
final class PasswordCache {
  /** About 100 KiB when all slots are in use. */
  private static final int SLOTS = 1 << 10;

  private final AtomicReferenceArray<byte @Nullable []> slots = new AtomicReferenceArray<>(SLOTS);

  static byte[] cacheKey(byte[] password, String hash) {
    var digest = Sha256.newDigest();
    digest.update(hash.getBytes(StandardCharsets.UTF_8)); // hashes have a fixed length, so no separator is needed
    return digest.digest(password);
  }

  boolean has(byte[] cacheKey) {
    byte[] known = slots.get(slot(cacheKey));
    return known != null && MessageDigest.isEqual(known, cacheKey);
  }

  void add(byte[] cacheKey) {
    slots.set(slot(cacheKey), cacheKey);
  }

  private static int slot(byte[] cacheKey) {
    return ((cacheKey[0] & 0xff) << 8 | (cacheKey[1] & 0xff)) % SLOTS;
  }
}
