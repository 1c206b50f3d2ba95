package dev.keelson.bench.wire;

import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC server on loopback that accepts every request. It never responds, so a client sends no second one.
 * Thread-safe.
 */
public final class SilentServer implements AutoCloseable {
  private final Semaphore requests = new Semaphore(0);
  private final String scheme;
  private final Server server;

  public SilentServer(Optional<TlsFiles> tls) throws IOException {
    var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    if (tls.isPresent()) {
      builder.sslContext(tls.get().serverContext());
    }
    scheme = tls.isPresent() ? "https" : "http";
    server = builder.directExecutor().fallbackHandlerRegistry(new EveryMethod()).build().start();
  }

  public String url() {
    return scheme + "://127.0.0.1:" + server.getPort();
  }

  /** Waits for the next request, and returns false on timeout. */
  public boolean awaitRequest(Duration atMost) throws InterruptedException {
    return requests.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private final class EveryMethod extends HandlerRegistry {
    @Override
    public ServerMethodDefinition<byte[], byte[]> lookupMethod(String name, @Nullable String authority) {
      var method = MethodDescriptor.newBuilder(BytesMarshaller.BYTES, BytesMarshaller.BYTES)
          .setType(MethodDescriptor.MethodType.UNKNOWN).setFullMethodName(name).build();
      return ServerMethodDefinition.create(method, (call, _) -> {
        call.request(1);
        return new ServerCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            requests.release();
          }
        };
      });
    }
  }
}
