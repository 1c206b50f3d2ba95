package dev.keelson.agent.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pki.Identity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Settings of the node's HTTP server.
 *
 * @param nodeName the node on which clients need {@code nodes/...} permissions
 * @param address port 0 means any
 * @param identity the serving certificate and its key
 * @param clientAuthorities the CAs of client certificates ({@code --client-ca-file}); empty for tokens only
 * @param logs the directory behind {@code /logs/}
 * @param configuration what {@code /configz} shows
 * @param flags what {@code /flagz} shows
 */
public record NodeServerSettings(
    String nodeName,
    InetSocketAddress address,
    Identity identity,
    List<X509Certificate> clientAuthorities,
    Path logs,
    ObjectNode configuration,
    Supplier<Map<String, String>> flags) {
  /** Kubelet's default. */
  public static final int PORT = 10_250;

  public NodeServerSettings {
    clientAuthorities = List.copyOf(clientAuthorities);
  }
}
