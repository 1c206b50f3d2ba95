package dev.keelson.orchestrator.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.keelson.orchestrator.storage.kms.KmsPlugin;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A KMS v2 plugin on a Unix socket. It "encrypts" by XOR with its key ID, so that recorded values stay readable. */
final class FakeKms implements AutoCloseable {
  private static final ByteString ANNOTATION = message("version.kms.example.com", "1").toByteString();

  final AtomicInteger encryptions = new AtomicInteger();
  final AtomicInteger decryptions = new AtomicInteger();
  volatile String keyId = "first";
  volatile boolean isBroken;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Server server;

  FakeKms(Path socket) throws IOException {
    var service = ServerServiceDefinition.builder(KmsPlugin.SERVICE);
    add(service, "Status", _ -> message("v2", "ok", keyId));
    add(service, "Encrypt", request -> {
      encryptions.incrementAndGet();
      return message(xor(field(request, 1), keyId), keyId, ANNOTATION);
    });
    add(service, "Decrypt", request -> {
      decryptions.incrementAndGet();
      return field(request, 4).equals(ANNOTATION)
          ? message(xor(field(request, 1), field(request, 3).toStringUtf8())) : message();
    });
    server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelType(NioServerDomainSocketChannel.class).bossEventLoopGroup(loop).workerEventLoopGroup(loop)
        .withChildOption(ChannelOption.SO_KEEPALIVE, null).addService(service.build()).build().start();
  }

  private void add(ServerServiceDefinition.Builder service, String name, UnaryOperator<UnknownFieldSet> handler) {
    service.addMethod(KmsPlugin.method(name), ServerCalls.asyncUnaryCall((request, response) -> {
      try {
        if (isBroken) {
          throw new IOException("the vault is sealed");
        }
        response.onNext(handler.apply(UnknownFieldSet.parseFrom(request)).toByteArray());
        response.onCompleted();
      } catch (IOException failed) {
        response.onError(Status.FAILED_PRECONDITION.withDescription(failed.getMessage()).asException());
      }
    }));
  }

  private static ByteString field(UnknownFieldSet message, int number) {
    return ByteString.copyFrom(message.getField(number).getLengthDelimitedList());
  }

  /** With these texts or bytes as the fields 1, 2 and so on. */
  private static UnknownFieldSet message(Object... fields) {
    var message = UnknownFieldSet.newBuilder();
    for (int i = 0; i < fields.length; i++) {
      message.mergeLengthDelimitedField(
          i + 1, fields[i] instanceof ByteString bytes ? bytes : ByteString.copyFromUtf8(fields[i].toString()));
    }
    return message.build();
  }

  private static ByteString xor(ByteString input, String key) {
    var bytes = input.toByteArray();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (bytes[i] ^ key.charAt(i % key.length()));
    }
    return ByteString.copyFrom(bytes);
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
