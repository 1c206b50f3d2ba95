package dev.keelson.serving.grpc.message;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Wraps any response as a {@link WireMessage}. */
public final class EncodedMessage {
  private EncodedMessage() {}

  public static <R> WireMessage of(R message, MethodDescriptor<?, R> method) {
    return switch (message) {
      case WireMessage own -> own;
      case MessageLite proto -> new Proto(proto, proto.getSerializedSize());
      default -> new Held(read(message, method));
    };
  }

  private static <R> byte[] read(R message, MethodDescriptor<?, R> method) {
    try (var in = method.streamResponse(message)) {
      return in.readAllBytes();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private record Proto(MessageLite message, long wireSize) implements WireMessage.Whole {
    @Override
    public void writeTo(ByteBuf out) {
      int size = (int) wireSize;
      try {
        var coded = CodedOutputStream.newInstance(out.nioBuffer(out.writerIndex(), size));
        message.writeTo(coded);
        coded.flush();
      } catch (IOException broken) {
        throw new UncheckedIOException(broken);
      }
      out.writerIndex(out.writerIndex() + size);
    }
  }

  /** A message that a marshaller other than protobuf's has serialized. */
  private static final class Held implements WireMessage.Whole {
    private final byte[] bytes;

    Held(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public long wireSize() {
      return bytes.length;
    }

    @Override
    public void writeTo(ByteBuf out) {
      out.writeBytes(bytes);
    }
  }
}
