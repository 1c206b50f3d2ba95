package dev.keelson.api.etcd.config;

import java.nio.file.Path;

/**
 * A unix socket to listen on.
 *
 * @param secure with TLS
 */
public record UnixSocket(Path file, boolean secure) {
  public String url() {
    return (secure ? "unixs://" : "unix://") + file;
  }
}
