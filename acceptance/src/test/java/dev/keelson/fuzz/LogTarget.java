package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.proposal.EntryCodec;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.CommandCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The input is a segment of the Raft log, an entry, and a command; and it describes damage to a valid segment. */
final class LogTarget implements FuzzTarget {
  private static final int FIRST_INDEX = 7;
  private static final int ENTRIES = 3;

  @Override
  public void check(byte[] input) throws Exception {
    scan(input, OptionalLong.empty());
    scan(input, OptionalLong.of(FIRST_INDEX + 1));
    checkDamage(input);
    try {
      EntryCodec.read(input, (_, _, from, to) -> assertTrue(from <= to && to <= input.length, "outside the entry"));
    } catch (IllegalArgumentException invalid) {
      assertNotNull(invalid.getMessage());
    }
    Command command;
    try {
      command = CommandCodec.decode(input);
    } catch (IllegalArgumentException invalid) {
      assertNotNull(invalid.getMessage());
      return;
    }
    assertEquals(command, CommandCodec.decode(CommandCodec.encode(command)));
  }

  /** A fuzzer cannot guess checksums. So this damages one byte of valid entries: none but intact ones may be read. */
  private static void checkDamage(byte[] input) throws Exception {
    var entries = entries(input);
    var segment = segment(entries);
    assertEquals(entries, scan(segment, OptionalLong.empty()));
    if (input.length >= 3 && input[2] != 0) {
      segment[Math.floorMod(ByteBuffer.wrap(input).getShort(), segment.length)] ^= input[2];
      var read = scan(segment, OptionalLong.empty());
      assertTrue(read.size() < ENTRIES, "the damage was not noticed");
      assertEquals(entries.subList(0, read.size()), read);
    }
  }

  private static List<LogEntryProto> entries(byte[] content) {
    var data = StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content));
    return IntStream.range(FIRST_INDEX, FIRST_INDEX + ENTRIES)
        .mapToObj(i -> LogEntryProto.newBuilder().setTerm(1).setIndex(i).setStateMachineLogEntry(data).build())
        .toList();
  }

  private static byte[] segment(List<LogEntryProto> entries) throws IOException {
    var segment = new ByteArrayOutputStream();
    segment.writeBytes("RaftLog1".getBytes(US_ASCII));
    for (var entry : entries) {
      var frame = new ByteArrayOutputStream();
      entry.writeDelimitedTo(frame);
      var sum = new CRC32C();
      sum.update(frame.toByteArray());
      frame.writeTo(segment);
      segment.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt((int) sum.getValue()).array());
    }
    return segment.toByteArray();
  }

  private static List<LogEntryProto> scan(byte[] segment, OptionalLong last) throws Exception {
    var file = Internals.create("raft.disk.SegmentFile", Path.of("log"), FIRST_INDEX, last);
    var entries = new ArrayList<LogEntryProto>();
    Consumer<LogEntryProto> reader = entries::add;
    Internals.call(Internals.create("raft.disk.SegmentScan", file, ByteBuffer.wrap(segment)), "run", reader);
    return entries;
  }

  @Override
  public List<byte[]> samples() throws IOException {
    return List.of(segment(entries(new byte[] {1})), Arrays.copyOf(segment(entries(new byte[300])), 2_048));
  }
}
