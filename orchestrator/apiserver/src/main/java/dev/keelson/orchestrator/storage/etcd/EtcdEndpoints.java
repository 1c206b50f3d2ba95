package dev.keelson.orchestrator.storage.etcd;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The addresses and TLS settings of an etcd cluster ({@code --etcd-servers}, {@code --etcd-cafile} and so on).
 *
 * @param urls such as {@code https://10.0.0.1:2379}; at least one, all with or all without TLS
 * @param authority the CA file that verifies the servers; empty for the system's CAs
 * @param client the client certificate, if any
 */
public record EtcdEndpoints(List<URI> urls, Optional<File> authority, Optional<ClientCertificate> client) {
  /** The PEM files of a client certificate and its key. */
  public record ClientCertificate(File chain, File key) {}

  private static final int DEFAULT_PORT = 2379;

  public EtcdEndpoints {
    urls = List.copyOf(urls);
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("no etcd endpoint is given; expected a URL such as http://127.0.0.1:2379");
    }
    if (urls.stream().map(EtcdEndpoints::isSecure).distinct().count() > 1) {
      throw new IllegalArgumentException("etcd endpoints mix http and https: " + urls);
    }
  }

  /** Parses URLs or plain {@code host:port} addresses. */
  public static EtcdEndpoints of(List<String> urls, Optional<File> authority, Optional<ClientCertificate> client) {
    return new EtcdEndpoints(urls.stream().map(EtcdEndpoints::url).toList(), authority, client);
  }

  private static URI url(String text) {
    var url = URI.create(text.contains("://") ? text : "http://" + text);
    if (url.getHost() == null) {
      throw new IllegalArgumentException("etcd endpoint \"" + text + "\" has no host; expected a URL such as"
          + " http://127.0.0.1:2379");
    }
    return url;
  }

  private static boolean isSecure(URI url) {
    return "https".equals(url.getScheme());
  }

  public List<InetSocketAddress> addresses() {
    return urls.stream().map(url -> new InetSocketAddress(url.getHost(), port(url))).toList();
  }

  static int port(URI url) {
    return url.getPort() == -1 ? DEFAULT_PORT : url.getPort();
  }

  ChannelCredentials credentials() throws IOException {
    if (!isSecure(urls.getFirst())) {
      return InsecureChannelCredentials.create();
    }
    var tls = TlsChannelCredentials.newBuilder();
    if (authority.isPresent()) {
      tls.trustManager(authority.get());
    }
    if (client.isPresent()) {
      tls.keyManager(client.get().chain(), client.get().key());
    }
    return tls.build();
  }
}
