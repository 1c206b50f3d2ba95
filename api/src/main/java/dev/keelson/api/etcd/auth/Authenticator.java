package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Finds the user of a call: by its token, or otherwise by the common name of its certificate.
 *
 * @param certificates whether a certificate's common name identifies a user ({@code --client-cert-auth})
 */
record Authenticator(Accounts accounts, Tokens tokens, boolean certificates) {
  private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  private static final String BEARER = "Bearer ";

  Caller caller(Metadata headers, Attributes connection) {
    String verified = connection.get(Logins.USER);
    if (verified != null) {
      return new Caller.Authenticated(verified);
    }
    return caller(token(headers).<Credentials>map(Credentials.Token::new).or(() -> certificate(connection))
        .orElseGet(Credentials.None::new));
  }

  /** A password is only accepted in exchange for a token, not for other requests. */
  Caller caller(Credentials credentials) {
    return switch (credentials) {
      case Credentials.Token(String token) -> callerOfToken(token);
      case Credentials.Certificate(X509Certificate certificate) when certificates -> commonName(certificate)
          .<Caller>map(Caller.Authenticated::new).orElseGet(() -> new Caller.Rejected(EtcdError.USER_EMPTY));
      case Credentials.Certificate _, Credentials.Password _,
          Credentials.None _ -> new Caller.Rejected(EtcdError.USER_EMPTY);
    };
  }

  private Caller callerOfToken(String token) {
    return switch (tokens.verify(accounts.current(), token)) {
      case Tokens.Verification.Known(String user) -> new Caller.Authenticated(user);
      case Tokens.Verification.Invalid _ -> new Caller.Rejected(EtcdError.INVALID_AUTH_TOKEN);
      case Tokens.Verification.Outdated _ -> new Caller.Rejected(EtcdError.OLD_AUTH_REVISION);
      case Tokens.Verification.FromTheFuture _ -> new Caller.NeedsCatchUp();
    };
  }

  private static Optional<String> token(Metadata headers) {
    String token = headers.get(TOKEN);
    String either = token == null ? headers.get(AUTHORIZATION) : token;
    return Optional.ofNullable(either).map(text -> text.startsWith(BEARER) ? text.substring(BEARER.length()) : text);
  }

  private static Optional<Credentials> certificate(Attributes connection) {
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    try {
      return session == null
          ? Optional.empty()
          : Optional.of(new Credentials.Certificate((X509Certificate) session.getPeerCertificates()[0]));
    } catch (SSLPeerUnverifiedException _) {
      return Optional.empty();
    }
  }

  private static Optional<String> commonName(X509Certificate certificate) {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName()).getRdns().stream()
          .filter(part -> part.getType().equalsIgnoreCase("CN"))
          .map(part -> part.getValue().toString())
          .filter(name -> !name.isEmpty())
          .findFirst();
    } catch (InvalidNameException _) {
      return Optional.empty();
    }
  }
}
