package dev.keelson.etcdctl.v2.http;

import dev.keelson.base.GoDialer;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.tls.TlsFiles;
import dev.keelson.etcdctl.unix.UnixSocket;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Sends a request to one endpoint and reads the response, following redirects. Only the main thread calls it. */
public final class HttpCaller {
  /** The limit of Go's client. */
  private static final int REDIRECTS_MAX = 10;

  private final TlsFiles tls;
  /** Only the first connection uses it, so that a long watch reads renewed certificates when it reconnects. */
  private final AtomicReference<Optional<SSLContext>> preloaded = new AtomicReference<>(Optional.empty());

  public HttpCaller(TlsFiles tls) {
    this.tls = tls;
  }

  /** Prepares TLS before the timeout of the first request begins. */
  public void preloadTls() {
    preloaded.set(tls.preload());
  }

  public V2Response call(Endpoint endpoint, HttpRequest request, RequestTimeouts timeout) throws HttpException {
    var target = endpoint;
    var nextRequest = request;
    for (int i = 0; i <= REDIRECTS_MAX; i++) {
      var response = callOnce(target, nextRequest, timeout);
      var location = response.header("location");
      if (response.status() / 100 != 3 || location.isEmpty()) {
        return response;
      }
      if (!location.startsWith("/")) {
        target = Endpoint.parse(location);
        location = target.path();
      }
      nextRequest = new HttpRequest(nextRequest.method(), location, nextRequest.headers(), nextRequest.body());
    }
    throw new HttpException("client: too many redirects");
  }

  private V2Response callOnce(Endpoint endpoint, HttpRequest request, RequestTimeouts timeout) throws HttpException {
    if (!endpoint.isSecure() && !endpoint.isSocketFile() && !endpoint.scheme().equals("http")) {
      throw new HttpException("unsupported protocol scheme \"" + endpoint.scheme() + "\"");
    }
    if (endpoint.isSocketFile() && endpoint.authority().isEmpty()) {
      throw new HttpException("http: no Host in request URL");
    }
    var head = timeout.whole().atMost(timeout.head());
    try (var socket = reach(endpoint, timeout, head)) {
      // The header timeout restarts after the handshake, most of which is class loading in this process.
      var left = endpoint.isSecure() ? timeout.whole().atMost(timeout.head()) : head;
      return exchange(socket, endpoint, request, timeout, left);
    } catch (SocketTimeoutException timedOut) {
      throw timeoutError(endpoint, timeout);
    } catch (SSLException refused) {
      throw new HttpException(HttpException.Kind.OTHER, GoNetwork.tlsError(refused));
    } catch (EOFException truncated) {
      throw new HttpException(HttpException.Kind.OTHER, String.valueOf(truncated.getMessage()));
    } catch (IOException broken) {
      throw new HttpException(HttpException.Kind.CONNECTION, GoNetwork.readError(endpoint, broken));
    }
  }

  private Socket reach(Endpoint endpoint, RequestTimeouts timeout, Deadline head) throws HttpException {
    try {
      return dial(endpoint, timeout, head);
    } catch (HttpException unreachable) {
      throw unreachable.beforeSending();
    }
  }

  private Socket dial(Endpoint endpoint, RequestTimeouts timeout, Deadline head) throws HttpException {
    Socket socket = null;
    try {
      socket = connect(endpoint, head);
      socket.setSoTimeout(millis(head)); // for the handshake
      return endpoint.isSecure()
          ? tls.handshake(preloaded.getAndSet(Optional.empty()), socket, endpoint.host(), endpoint.port()) : socket;
    } catch (SocketTimeoutException timedOut) {
      close(socket);
      throw timeoutError(endpoint, timeout);
    } catch (SSLException refused) {
      close(socket);
      throw new HttpException(HttpException.Kind.OTHER, GoNetwork.tlsError(refused));
    } catch (IOException refused) {
      close(socket);
      throw new HttpException(HttpException.Kind.CONNECTION, GoNetwork.dialError(endpoint, refused));
    }
  }

  private static Socket connect(Endpoint endpoint, Deadline head) throws IOException {
    if (endpoint.isSocketFile()) {
      return UnixSocket.connect(Path.of(endpoint.authority()));
    }
    return GoDialer.connect(endpoint.host(), endpoint.port(), Duration.ofMillis(millis(head)));
  }

  private static void close(@Nullable Socket socket) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException alreadyClosed) {
      // The socket is no longer needed.
    }
  }

  private V2Response exchange(
      Socket socket, Endpoint endpoint, HttpRequest request, RequestTimeouts timeout,
      Deadline head) throws IOException {
    send(socket, bytes(endpoint, request));
    var response = new ResponseReader(new BufferedInputStream(socket.getInputStream()));
    socket.setSoTimeout(millis(head));
    response.readHead();
    socket.setSoTimeout(timeout.whole().isBounded() ? millis(timeout.whole()) : 0);
    return response.readBody();
  }

  /** A server's rejection of our certificate shows only now, possibly as a failed write. */
  private static void send(Socket socket, byte[] request) throws IOException {
    try {
      socket.getOutputStream().write(request);
    } catch (SSLException refused) {
      throw refused;
    } catch (IOException broken) {
      if (socket instanceof SSLSocket) {
        throw new SSLException("bad_certificate", broken);
      }
      throw broken;
    }
  }

  private static byte[] bytes(Endpoint endpoint, HttpRequest request) {
    var body = request.body().getBytes(StandardCharsets.UTF_8);
    var head = new StringBuilder();
    head.append(request.method()).append(' ').append(request.target()).append(" HTTP/1.1\r\n");
    head.append("Host: ").append(endpoint.authority()).append("\r\n");
    head.append("Connection: close\r\n");
    request.headers().forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    if (request.hasBody()) {
      head.append("Content-Length: ").append(body.length).append("\r\n");
    }
    head.append("\r\n");
    var bytes = head.toString().getBytes(StandardCharsets.UTF_8);
    var all = new byte[bytes.length + body.length];
    System.arraycopy(bytes, 0, all, 0, bytes.length);
    System.arraycopy(body, 0, all, bytes.length, body.length);
    return all;
  }

  private static HttpException timeoutError(Endpoint endpoint, RequestTimeouts timeout) {
    return timeout.whole().hasPassed()
        ? new HttpException(HttpException.Kind.DEADLINE, "context deadline exceeded")
        : new HttpException("client: endpoint " + endpoint.text() + " exceeded header timeout");
  }

  /** Returns at least 1, because a socket timeout of 0 means no limit. */
  private static int millis(Deadline deadline) {
    return Math.clamp(deadline.left().toMillis(), 1, Integer.MAX_VALUE);
  }
}
