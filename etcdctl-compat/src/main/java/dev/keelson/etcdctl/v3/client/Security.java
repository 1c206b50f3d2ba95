package dev.keelson.etcdctl.v3.client;

import dev.keelson.etcdctl.tls.TlsFiles;

/** The TLS settings. With {@code plain} and no TLS files, endpoints without a scheme use plain text. */
public record Security(TlsFiles files, boolean plain) {
  public static final Security NONE = new Security(TlsFiles.NONE, true);

  /** Whether TLS is used for endpoints without a scheme. */
  boolean defaultsToTls() {
    return files.isGiven() || !plain;
  }
}
