package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import dev.keelson.base.GoJson;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message to JSON while it arrives, one top-level field at a time. Fields must come in the order of their
 * numbers, as every encoder writes them. Its {@link ChunkedResponse} calls it under a lock.
 */
final class IncrementalJson {
  private static final int INCOMPLETE = -1;
  private static final int VARINT_BYTES_MAX = 10;

  private final Descriptor type;
  private final GoJson json = new GoJson().openObject();
  private byte[] rest = {};
  /** The repeated field whose JSON array is open. */
  private @Nullable FieldDescriptor openField;

  IncrementalJson(Descriptor type) {
    this.type = type;
  }

  /** Consumes the next bytes and returns the JSON of all newly completed fields. */
  byte[] add(byte[] chunk, int size, boolean last) {
    byte[] all = Arrays.copyOf(rest, rest.length + size);
    System.arraycopy(chunk, 0, all, rest.length, size);
    int whole = completeFieldsEnd(all);
    if (whole > 0) {
      write(ResponseJson.parse(type, all, whole));
    }
    rest = Arrays.copyOfRange(all, whole, all.length);
    if (last) {
      closeList();
      json.closeObject();
    }
    return json.take();
  }

  private void write(Message fields) {
    for (var field : type.getFields()) {
      if (field.isRepeated() && fields.getRepeatedFieldCount(field) > 0) {
        openList(field);
        ResponseJson.writeValues(json, field, fields);
      } else if (!field.isRepeated() && fields.hasField(field)) {
        closeList();
        ResponseJson.writeValue(json.name(field.getName()), field, fields.getField(field));
      }
    }
  }

  private void openList(FieldDescriptor field) {
    if (openField != field) {
      closeList();
      json.name(field.getName()).openArray();
      openField = field;
    }
  }

  private void closeList() {
    if (openField != null) {
      json.closeArray();
      openField = null;
    }
  }

  private static int completeFieldsEnd(byte[] bytes) {
    int end = 0;
    for (int next = 0; next != INCOMPLETE; next = fieldEnd(bytes, end)) {
      end = next;
      if (end == bytes.length) {
        return end;
      }
    }
    return end;
  }

  private static int fieldEnd(byte[] bytes, int from) {
    int value = varintEnd(bytes, from);
    if (value == INCOMPLETE) {
      return INCOMPLETE;
    }
    long end = switch (WireFormat.getTagWireType((int) varint(bytes, from))) {
      case WireFormat.WIRETYPE_VARINT -> varintEnd(bytes, value);
      case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
        int content = varintEnd(bytes, value);
        yield content == INCOMPLETE ? INCOMPLETE : content + varint(bytes, value);
      }
      default -> throw new IllegalStateException("fixed-size response fields are not supported");
    };
    return end > bytes.length ? INCOMPLETE : (int) end;
  }

  private static int varintEnd(byte[] bytes, int from) {
    for (int at = from; at < bytes.length && at < from + VARINT_BYTES_MAX; at++) {
      if (bytes[at] >= 0) {
        return at + 1;
      }
    }
    return INCOMPLETE;
  }

  private static long varint(byte[] bytes, int from) {
    long value = 0;
    int shift = 0;
    int at = from;
    do {
      value |= (long) (bytes[at] & 0x7f) << shift;
      shift += 7;
    } while (bytes[at++] < 0);
    return value;
  }
}
