package dev.keelson.api.etcd.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.mvcc.KeyValue;
import dev.keelson.base.GoJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class IncrementalJsonTest {
  /** However the bytes are cut, the text is that of the whole message. */
  @Property(tries = 200)
  void pieces_give_the_text_of_the_whole(
      @ForAll @IntRange(min = 0, max = 5) int keys, @ForAll @IntRange(min = 1, max = 60) int pieceBytes) {
    var answer = RangeResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(300)).setCount(keys);
    for (int i = 0; i < keys; i++) {
      answer.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("k" + i))
          .setValue(ByteString.copyFrom(new byte[i * 50])).setModRevision(1L << (7 * i)));
    }
    var pieces = new IncrementalJson(RangeResponse.getDescriptor());
    var text = new ByteArrayOutputStream();
    byte[] bytes = answer.build().toByteArray();
    for (int at = 0; at < bytes.length; at += pieceBytes) {
      int end = Math.min(bytes.length, at + pieceBytes);
      text.writeBytes(pieces.add(Arrays.copyOfRange(bytes, at, end), end - at, end == bytes.length));
    }

    assertEquals(new String(ResponseJson.write(new GoJson(), answer.build()).bytes(), StandardCharsets.UTF_8),
        text.toString(StandardCharsets.UTF_8));
  }
}
