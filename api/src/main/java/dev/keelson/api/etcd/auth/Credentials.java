package dev.keelson.api.etcd.auth;

import java.security.cert.X509Certificate;

/** What a client sends to authenticate. */
public sealed interface Credentials {
  record Password(String user, String password) implements Credentials {}

  record Token(String token) implements Credentials {}

  /** A verified client certificate. Its common name identifies a user only with {@code --client-cert-auth}. */
  record Certificate(X509Certificate certificate) implements Credentials {}

  record None() implements Credentials {}
}
