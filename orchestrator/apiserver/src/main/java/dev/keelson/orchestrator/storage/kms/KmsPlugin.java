package dev.keelson.orchestrator.storage.kms;

import dev.keelson.base.GoDuration;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A connection to a KMS v2 plugin. The plugin need not be running yet. Thread-safe; calls block. */
public final class KmsPlugin implements AutoCloseable {
  public static final String SERVICE = "v2.KeyManagementService";

  /** Plugins built for Kubernetes 1.27 and 1.28 report the second one, with the same messages. */
  private static final Set<String> VERSIONS = Set.of("v2", "v2beta1");

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ManagedChannel channel;
  private final Duration timeout;
  private final Calls calls;

  /** Measures calls. */
  @FunctionalInterface
  public interface Calls {
    /** Starts measuring a call, and returns a callback for the name of its final gRPC status. */
    Consumer<String> begin(String method);
  }

  public KmsPlugin(Path socket, Duration timeout, Calls calls) {
    this.timeout = timeout;
    this.calls = calls;
    this.channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioDomainSocketChannel::new).eventLoopGroup(loop).directExecutor()
        .withOption(ChannelOption.SO_KEEPALIVE, null) // Netty would warn that a Unix socket lacks it
        .overrideAuthority("localhost").usePlaintext().build();
  }

  /** Returns the ID of the plugin's current key. Fails unless the plugin is healthy. */
  public String status() throws IOException {
    var response = call("Status", Message.EMPTY);
    if (!VERSIONS.contains(response.text(1))) {
      throw new IOException("it reports the API version \"" + response.text(1) + "\" instead of v2");
    }
    if (!response.text(2).equals("ok")) {
      throw new IOException("it reports the health \"" + response.text(2) + "\"");
    }
    if (response.text(3).isEmpty()) {
      throw new IOException("it reports no key ID");
    }
    return response.text(3);
  }

  /** Encrypts a key with the plugin; {@code uid} identifies the request in its log. */
  public WrappedKey encrypt(byte[] key, String uid) throws IOException {
    var response = call("Encrypt", Message.EMPTY.with(1, key).with(2, uid));
    var wrapped = new WrappedKey(response.bytes(1), response.text(2), response.entries(3));
    var problem = wrapped.problem().or(wrapped::annotationProblem);
    if (problem.isPresent()) {
      throw new IOException("its response is invalid: " + problem.get());
    }
    return wrapped;
  }

  public byte[] decrypt(WrappedKey key, String uid) throws IOException {
    return call("Decrypt", Message.EMPTY.with(1, List.of(key.ciphertext)).with(2, uid).with(3, key.keyId())
        .with(4, key.annotations)).bytes(1).toByteArray();
  }

  /** Returns the descriptor of a KMS method, with its messages as raw bytes. */
  public static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(new Bytes(), new Bytes()).setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(SERVICE + "/" + name).build();
  }

  private Message call(String name, Message request) throws IOException {
    channel.resetConnectBackoff(); // or gRPC would wait up to two minutes after the plugin is back
    var options = CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    var ended = calls.begin("/" + SERVICE + "/" + name);
    try {
      var response = ClientCalls.blockingUnaryCall(channel, method(name), options, request.encode());
      ended.accept("OK");
      return Message.parse(response);
    } catch (StatusRuntimeException failed) {
      var status = failed.getStatus();
      ended.accept(goName(status.getCode()));
      throw new IOException(status.getCode() == Status.Code.DEADLINE_EXCEEDED
          ? "no response within " + GoDuration.format(timeout)
          : name + " failed with " + goName(status.getCode()) + ": " + status.getDescription(), failed);
    }
  }

  private static String goName(Status.Code code) {
    return Stream.of(code.name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    channel.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }
  }
}
