package dev.keelson.serving.grpc.message;

import io.grpc.MethodDescriptor;
import java.io.InputStream;

/** Marks a method's responses as {@link WireMessage}s, which the server writes without an {@code InputStream}. */
public final class WireMarshaller implements MethodDescriptor.Marshaller<WireMessage> {
  public static final WireMarshaller INSTANCE = new WireMarshaller();

  private WireMarshaller() {}

  @Override
  public InputStream stream(WireMessage value) {
    throw new UnsupportedOperationException("the HTTP layer writes wire messages itself");
  }

  @Override
  public WireMessage parse(InputStream stream) {
    throw new UnsupportedOperationException("wire messages are responses only");
  }
}
