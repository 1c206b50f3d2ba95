package dev.keelson.etcdctl.v3.client;

import dev.keelson.etcdctl.tls.TlsFiles;

/**
 * The TLS settings from flags.
 *
 * @param plain whether endpoints without a scheme use plain text if no TLS files are given
 */
public record Security(TlsFiles files, boolean plain) {
  public static final Security NONE = new Security(TlsFiles.NONE, true);

  /** Whether endpoints without a scheme use TLS. */
  boolean isWanted() {
    return files.isGiven() || !plain;
  }
}
