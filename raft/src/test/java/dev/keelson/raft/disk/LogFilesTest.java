package dev.keelson.raft.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.command.LogPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a power cut does to a log, and what other damage does. */
final class LogFilesTest {
  private static final int VALUE_BYTES = 3_000;
  private static final int SET_ASIDE_BYTES = 20_000;

  @TempDir
  Path directory;

  private LogFiles files;

  @BeforeEach
  void open() {
    files = new LogFiles(directory, true);
  }

  @Test
  void a_log_that_is_whole_stays_as_it_is() throws Exception {
    byte[] closed = segment(0, 5);
    byte[] open = setAside(segment(5, 3));
    Files.write(directory.resolve("log_0-4"), closed);
    Files.write(directory.resolve("log_inprogress_5"), open);
    LogFiles.Contents contents = recover(-1);
    assertEquals(8, contents.next());
    assertEquals(Set.of(0xa1L), contents.origins());
    assertEquals(entry(7).getSerializedSize(), contents.entryBytesMax());
    assertArrayEquals(closed, Files.readAllBytes(directory.resolve("log_0-4")));
    assertArrayEquals(open, Files.readAllBytes(directory.resolve("log_inprogress_5")));
  }

  /** What is only in the system's memory after a process has died counts for nothing yet. */
  @Test
  void all_files_and_then_their_names_are_on_disk_before_the_log_is_opened() throws Exception {
    Path log = Files.createDirectories(directory.resolve("log/ratis/group/current"));
    Files.write(log.resolve("log_0-4"), segment(0, 5));
    Files.write(log.resolve("log_inprogress_5"), segment(5, 2));
    LogFiles.writeVote(log.resolve("raft-meta"), 1, "");
    List<Path> forced = new ArrayList<>();
    new LogFiles(log, forced::add).recover(at(-1));
    List<Path> names = List.of(
        log, directory.resolve("log/ratis/group"), directory.resolve("log/ratis"), directory.resolve("log"));
    assertEquals(names, forced.subList(3, forced.size()));
    assertEquals(
        Set.of(log.resolve("log_0-4"), log.resolve("log_inprogress_5"), log.resolve("raft-meta")),
        Set.copyOf(forced.subList(0, 3)));
  }

  @Test
  void the_name_of_a_new_file_is_on_disk_before_its_first_entry_counts() throws Exception {
    List<Path> forced = new ArrayList<>();
    LogFiles running = new LogFiles(directory, forced::add);
    Path first = Files.write(directory.resolve("log_inprogress_0"), segment(0, 1));
    running.forceNewSegment();
    assertTrue(forced.contains(directory));
    forced.clear();
    running.forceNewSegment();
    assertEquals(List.of(), forced);
    Files.move(first, directory.resolve("log_0-0"));
    Files.write(directory.resolve("log_inprogress_1"), segment(1, 1));
    running.forceNewSegment();
    running.forceNewSegment();
    assertEquals(List.of(directory), forced);
  }

  @Test
  void no_log_is_an_empty_one() throws Exception {
    assertEquals(new LogFiles.Contents(0, 0, Set.of()), new LogFiles(directory.resolve("none"), true).recover(at(-1)));
  }

  /** Any sectors of the last entry may be missing, also its beginning. */
  @Test
  void an_entry_of_which_any_sector_was_never_written_is_cut_off() throws Exception {
    byte[] before = segment(0, 4);
    byte[] whole = setAside(segment(0, 5));
    int from = before.length;
    for (int sector = from / 512; sector * 512 < from + VALUE_BYTES; sector++) {
      byte[] torn = whole.clone();
      Arrays.fill(torn, Math.max(from, sector * 512), (sector + 1) * 512, (byte) 0);
      Files.write(directory.resolve("log_inprogress_0"), torn);
      assertEquals(4, recover(2).next(), "sector " + sector);
      byte[] left = Files.readAllBytes(directory.resolve("log_inprogress_0"));
      assertArrayEquals(before, Arrays.copyOf(left, before.length));
      assertTrue(isZero(left, before.length), "sector " + sector);
    }
  }

  @Test
  void an_entry_is_cut_off_with_all_that_was_written_after_it() throws Exception {
    byte[] torn = setAside(segment(0, 6));
    int third = segment(0, 2).length;
    Arrays.fill(torn, third + 1_024, third + 2_048, (byte) 0);
    Files.write(directory.resolve("log_inprogress_0"), torn);
    assertEquals(2, recover(-1).next());
    assertEquals(2, recover(-1).next());
    assertEquals(third, Files.size(directory.resolve("log_inprogress_0")));
  }

  @Test
  void a_written_byte_anywhere_in_the_unused_space_is_cut_off() throws Exception {
    int used = segment(0, 2).length;
    for (int offset : List.of(4_095, 4_096, SET_ASIDE_BYTES - 1)) {
      byte[] torn = setAside(segment(0, 2));
      torn[used + offset] = 1;
      Path file = Files.write(directory.resolve("log_inprogress_0"), torn);
      assertEquals(2, recover(-1).next());
      assertEquals(used, Files.size(file), "offset " + offset);
    }
  }

  @Test
  void a_file_that_ends_within_an_entry_is_cut_off() throws Exception {
    byte[] whole = segment(0, 3);
    Files.write(directory.resolve("log_inprogress_0"), Arrays.copyOf(whole, whole.length - 100));
    assertEquals(2, recover(-1).next());
    assertEquals(segment(0, 2).length, Files.size(directory.resolve("log_inprogress_0")));
  }

  @Test
  void a_bit_that_has_turned_is_no_power_cut_and_is_named_with_the_remedy() throws Exception {
    byte[] damaged = setAside(segment(0, 5));
    int third = segment(0, 2).length;
    damaged[third + 1_000] ^= 1;
    Files.write(directory.resolve("log_inprogress_0"), damaged);
    String message = refused(-1);
    assertTrue(message.contains("log_inprogress_0 is damaged at byte " + third + ", where entry 2 "), message);
    assertTrue(message.contains("etcdctl member remove"), message);
    assertArrayEquals(damaged, Files.readAllBytes(directory.resolve("log_inprogress_0")));
  }

  @Test
  void an_empty_vote_file_is_named_with_the_remedy() throws Exception {
    Files.createFile(directory.resolve(LogFiles.VOTE));
    String message = refused(-1);
    assertTrue(message.contains("raft-meta is empty") && message.contains("keelson-etcdctl member remove"), message);
  }

  /** A wrong length reaches into the zeros that were set aside, or beyond the file. */
  @Test
  void a_damaged_length_does_not_cut_off_the_entries_behind_it() throws Exception {
    int third = segment(0, 2).length;
    for (byte[] whole : List.of(segment(0, 5), setAside(segment(0, 5)))) {
      for (int bit = 0; bit < 2 * Byte.SIZE; bit++) {
        byte[] damaged = whole.clone();
        damaged[third + bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        Files.write(directory.resolve("log_inprogress_0"), damaged);
        assertTrue(refused(-1).contains("is damaged at byte " + third), "bit " + bit);
        assertArrayEquals(damaged, Files.readAllBytes(directory.resolve("log_inprogress_0")));
      }
    }
  }

  @Test
  void a_block_of_other_bytes_where_an_entry_begins_is_no_power_cut() throws Exception {
    byte[] damaged = setAside(segment(0, 5));
    int third = segment(0, 2).length;
    Arrays.fill(damaged, third, third + 4_096, (byte) 0xff);
    Files.write(directory.resolve("log_inprogress_0"), damaged);
    assertTrue(refused(-1).contains("is damaged at byte " + third));
  }

  @Test
  void an_entry_that_was_committed_is_never_cut_off() throws Exception {
    byte[] torn = setAside(segment(0, 5));
    Arrays.fill(torn, segment(0, 3).length + 1_024, segment(0, 3).length + 2_048, (byte) 0);
    Files.write(directory.resolve("log_inprogress_0"), torn);
    assertTrue(refused(3).contains("where entry 3 "));
  }

  @Test
  void a_closed_file_is_never_cut_off_but_may_go_when_the_state_has_all_of_it() throws Exception {
    byte[] damaged = segment(0, 5);
    Arrays.fill(damaged, 4_096, 8_192, (byte) 0);
    Files.write(directory.resolve("log_0-4"), damaged);
    Files.write(directory.resolve("log_inprogress_5"), segment(5, 2));
    assertTrue(refused(3).contains("log_0-4 is damaged at byte "));
    assertEquals(7, recover(4).next());
    assertFalse(Files.exists(directory.resolve("log_0-4")));
    assertTrue(Files.exists(directory.resolve("log_inprogress_5")));
  }

  @Test
  void a_closed_file_that_has_zeros_for_its_last_entries_is_not_whole() throws Exception {
    byte[] lost = segment(0, 5);
    Arrays.fill(lost, segment(0, 3).length, lost.length, (byte) 0);
    Files.write(directory.resolve("log_0-4"), lost);
    assertTrue(refused(3).contains("where entry 3 "));
    Files.write(directory.resolve("log_inprogress_5"), segment(5, 2));
    assertEquals(7, recover(4).next());
  }

  @Test
  void a_file_that_somebody_has_removed_is_missed_unless_the_state_has_all_of_it() throws Exception {
    Files.write(directory.resolve("log_0-1"), segment(0, 2));
    Files.write(directory.resolve("log_4-4"), segment(4, 1));
    Files.write(directory.resolve("log_inprogress_5"), segment(5, 2));
    assertTrue(refused(2).contains("entries 2 to 3 of the log are missing before " + directory.resolve("log_4-4")));
    assertTrue(Files.exists(directory.resolve("log_0-1")));
    assertEquals(7, recover(3).next());
    assertFalse(Files.exists(directory.resolve("log_0-1")));
    assertEquals(7, recover(3).next());
  }

  @Test
  void a_log_whose_state_is_missing_is_refused() throws Exception {
    Files.write(directory.resolve("log_inprogress_5"), segment(5, 2));
    assertTrue(refused(3).contains("begins with entry 5, but the state ends with entry 3"));
    assertEquals(7, recover(4).next());
  }

  @Test
  void a_log_that_ends_before_the_state_is_removed() throws Exception {
    Files.write(directory.resolve("log_0-4"), segment(0, 5));
    Files.write(directory.resolve("log_inprogress_5"), segment(5, 2));
    assertEquals(7, recover(6).next());
    assertEquals(2, SegmentFile.in(directory).size());
    assertEquals(0, recover(7).next());
    assertEquals(List.of(), SegmentFile.in(directory));
  }

  private LogFiles.Contents recover(long durable) throws IOException {
    return files.recover(at(durable));
  }

  private String refused(long durable) {
    return String.valueOf(assertThrows(IOException.class, () -> recover(durable)).getMessage());
  }

  private static LogPosition at(long index) {
    return new LogPosition(1, index);
  }

  /** As Ratis writes it: the same entries each time. */
  private static byte[] segment(long first, int count) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write("RaftLog1".getBytes(US_ASCII));
    for (long index = first; index < first + count; index++) {
      ByteArrayOutputStream entry = new ByteArrayOutputStream();
      entry(index).writeDelimitedTo(entry);
      CRC32C sum = new CRC32C();
      sum.update(entry.toByteArray());
      out.write(entry.toByteArray());
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) sum.getValue()).array());
    }
    return out.toByteArray();
  }

  private static LogEntryProto entry(long index) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(index).nextBytes(value);
    ByteBuffer data = ByteBuffer.allocate(1 + 8 + 8 + 4 + VALUE_BYTES)
        .put((byte) 1).putLong(0xa1).putLong(index).putInt(VALUE_BYTES).put(value);
    return LogEntryProto.newBuilder().setTerm(1).setIndex(index)
        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data.flip())))
        .build();
  }

  private static byte[] setAside(byte[] segment) {
    return Arrays.copyOf(segment, segment.length + SET_ASIDE_BYTES);
  }

  private static boolean isZero(byte[] bytes, int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  @Test
  void a_vote_file_that_is_cut_anywhere_is_refused() throws Exception {
    String whole = "term=12\nvotedFor=ab\n";
    for (int length = 1; length < whole.length(); length++) {
      Files.writeString(directory.resolve(LogFiles.VOTE), whole.substring(0, length));
      assertTrue(refused(-1).contains("cut short"));
    }
  }
}
