package dev.keelson.etcdctl.http2;

import java.nio.ByteBuffer;
import java.util.List;

/** What the reader delivers for a stream: headers, data, or its end. */
public sealed interface StreamEvent {
  /** Header fields or trailers; {@code last} when nothing follows. */
  record Fields(List<HeaderField> fields, boolean last) implements StreamEvent {}

  /** A piece of the body; {@code cost} is its size for flow control. */
  record Data(ByteBuffer bytes, int cost, boolean last) implements StreamEvent {}

  /** The server has reset the stream. */
  record Reset(ErrorCode code) implements StreamEvent {}

  /** The connection is lost; {@code unprocessed} if the server has certainly not processed this stream. */
  record Lost(String reason, boolean unprocessed) implements StreamEvent {}
}
