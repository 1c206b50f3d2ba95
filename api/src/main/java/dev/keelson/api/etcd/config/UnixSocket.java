package dev.keelson.api.etcd.config;

import java.nio.file.Path;

/** A Unix socket to listen on, and whether it uses TLS. */
public record UnixSocket(Path file, boolean secure) {
  public String url() {
    return (secure ? "unixs://" : "unix://") + file;
  }
}
