package dev.keelson.bench.wire;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import javax.net.ssl.SSLException;

/** PEM files of a CA, and of a certificate for loopback that both servers and clients use. */
public record TlsFiles(Path authority, Path certificate, Path key) {
  SslContext clientContext() {
    try {
      return GrpcSslContexts.forClient().trustManager(authority.toFile())
          .keyManager(certificate.toFile(), key.toFile()).build();
    } catch (SSLException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  SslContext serverContext() throws SSLException {
    return GrpcSslContexts.forServer(certificate.toFile(), key.toFile()).trustManager(authority.toFile())
        .clientAuth(ClientAuth.REQUIRE).build();
  }
}
