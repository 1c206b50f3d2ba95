package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.cache.Change;
import dev.keelson.orchestrator.call.ProtobufMessages;
import dev.keelson.orchestrator.call.WebSocketResponse;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.request.ResponseFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The encoding of watch events. */
public sealed interface EventEncoding {
  static EventEncoding of(ResponseFormat acceptance, ServedVersion served) {
    return acceptance.encoding() == ResponseFormat.Encoding.PROTOBUF
        ? new Frames(new EntryMessages(served.resource()))
        : new Lines();
  }

  String contentType();

  /** Encodes a change whose object needs no conversion. */
  byte[] encodeCached(Change change);

  byte[] event(String type, JsonNode object);

  /** Sends encoded events over a WebSocket, one message for each. */
  void send(List<byte[]> events, WebSocketResponse socket) throws IOException;

  /** One line of JSON for each event. */
  record Lines() implements EventEncoding {
    @Override
    public String contentType() {
      return "application/json";
    }

    @Override
    public byte[] encodeCached(Change change) {
      return change.encode(Change.JSON_LINE);
    }

    @Override
    public byte[] event(String type, JsonNode object) {
      var event = JsonNodeFactory.instance.objectNode().put("type", type);
      event.set("object", object);
      return (event + "\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void send(List<byte[]> events, WebSocketResponse socket) throws IOException {
      socket.write(events);
    }
  }

  /** Protobuf frames: a 4-byte length, then a WatchEvent without an envelope, whose object does have one. */
  record Frames(EntryMessages messages) implements EventEncoding, Change.Rendering {
    @Override
    public String contentType() {
      return "application/vnd.kubernetes.protobuf;stream=watch";
    }

    @Override
    public byte[] encodeCached(Change change) {
      return change.encode(this);
    }

    @Override
    public byte[] render(Change change) {
      return frame(change.type().name(), messages.enveloped(change.object()));
    }

    @Override
    public byte[] event(String type, JsonNode object) {
      return frame(type, ProtobufMessages.of(object));
    }

    private static byte[] frame(String type, byte[] object) {
      byte[] name = type.getBytes(StandardCharsets.US_ASCII);
      byte[] nameHead = Protobuf.fieldHead(1, name.length);
      byte[] rawHead = Protobuf.fieldHead(1, object.length);
      byte[] objectHead = Protobuf.fieldHead(2, (long) rawHead.length + object.length);
      int length = nameHead.length + name.length + objectHead.length + rawHead.length + object.length;
      return ByteBuffer.allocate(Integer.BYTES + length).putInt(length)
          .put(nameHead).put(name).put(objectHead).put(rawHead).put(object).array();
    }

    /** Omits the length prefix, because WebSocket messages carry their own length. */
    @Override
    public void send(List<byte[]> events, WebSocketResponse socket) throws IOException {
      for (byte[] event : events) {
        socket.writeBytes(Arrays.copyOfRange(event, Integer.BYTES, event.length));
      }
    }
  }
}
