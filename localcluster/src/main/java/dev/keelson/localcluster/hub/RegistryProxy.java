package dev.keelson.localcluster.hub;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.base.worker.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * An HTTP proxy for CONNECT, through which the nodes' containerd reaches registries. It runs in the machine's network,
 * so nothing has to be forwarded or masqueraded. TLS, tokens and redirects stay between containerd and the registry.
 *
 * @param nodes the addresses that may use it
 * @param key the password of the user "node": pods may have their node's address, but not its key
 * @param registries {@code all}, {@code none}, or the HOST:PORT that stands in for every registry
 */
record RegistryProxy(Set<String> nodes, String key, String registries) {
  /** The timeout for reading a request, and for lookup plus connect, so that a pull fails soon behind a firewall. */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final int HEAD_BYTES_MAX = 8 << 10;
  private static final Pattern REQUEST = Pattern.compile("CONNECT ([A-Za-z0-9.-]+:\\d{1,5}) \\S+");

  /** Serves one client. containerd reports the reason phrase of an error, so {@code kubectl describe pod} shows it. */
  void serve(Socket client) throws IOException {
    if (!nodes.contains(client.getInetAddress().getHostAddress())) {
      return;
    }
    client.setSoTimeout((int) TIMEOUT.toMillis());
    var head = readHead(client.getInputStream());
    client.setSoTimeout(0);
    var request = REQUEST.matcher(head.getFirst());
    if (head.stream().noneMatch(this::hasKey)) {
      respond(client, "403 only nodes may use this proxy");
    } else if (!request.matches()) {
      respond(client, "400 this proxy takes CONNECT HOST:PORT only");
    } else if (registries.equals("none")) {
      respond(client, "403 not in the local registry, and --registries=none or KEELSON_REGISTRIES=none forbids others");
    } else {
      tunnel(client, target(request.group(1)));
    }
  }

  /** Whether a pull from this HOST:PORT would get a connection. */
  boolean reaches(String registry) {
    if (registries.equals("none")) {
      return false;
    }
    try (var socket = connect(target(registry), PROBE_TIMEOUT)) {
      return socket.isConnected();
    } catch (IOException | CompletionException _) {
      return false;
    }
  }

  private String target(String registry) {
    return registries.equals("all") ? registry : registries;
  }

  private static void tunnel(Socket client, String target) throws IOException {
    try (var server = connect(target, TIMEOUT)) {
      respond(client, "200 connected");
      Relay.pipe(client, server);
    } catch (CompletionException failed) {
      respond(client, failed.getCause() instanceof TimeoutException
          ? "504 not in the local registry, and " + target + " does not answer this machine"
          : "502 not in the local registry, and this machine cannot connect to " + target);
    }
  }

  /** Connects on a separate thread, because a DNS lookup has no timeout. */
  private static Socket connect(String target, Duration limit) {
    var connected = new CompletableFuture<Socket>().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    Threads.start("registry-dial", () -> {
      try {
        var socket = dial(target, limit);
        if (!connected.complete(socket)) {
          socket.close();
        }
      } catch (IOException | IllegalArgumentException failed) {
        connected.completeExceptionally(failed);
      }
    });
    return connected.join();
  }

  private static Socket dial(String target, Duration limit) throws IOException {
    int colon = target.indexOf(':');
    int port = Integer.parseInt(target.substring(colon + 1));
    var addresses = InetAddress.getAllByName(target.substring(0, colon));
    // An address that drops packets must leave time for the next one.
    int timeout = (int) limit.toMillis() / Math.min(addresses.length, 2);
    var failure = new IOException(target + " has no address");
    for (var each : addresses) {
      var address = new InetSocketAddress(each, port);
      var socket = new Socket();
      try {
        socket.connect(address, timeout);
        return socket;
      } catch (IOException refused) {
        socket.close();
        failure = refused;
      }
    }
    throw failure;
  }

  /** Reads single bytes, because what follows belongs to the tunnel. */
  private static List<String> readHead(InputStream in) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0 || head.length() == HEAD_BYTES_MAX) {
        throw new EOFException("the request is incomplete or too long");
      }
      head.append((char) next);
    }
    return head.toString().lines().toList();
  }

  private boolean hasKey(String header) {
    var credentials = Base64.getEncoder().encode(("node:" + key).getBytes(ISO_8859_1));
    var value = header.replaceFirst("(?i)^proxy-authorization: *basic +", "");
    return !value.equals(header) && MessageDigest.isEqual(credentials, value.strip().getBytes(ISO_8859_1));
  }

  private static void respond(Socket client, String status) throws IOException {
    client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(ISO_8859_1));
  }
}
