package dev.keelson.agent.server.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.status.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogReaderTest {
  private static final Instant NOW = Instant.parse("2026-11-21T22:00:00Z");
  private static final String LOG = """
      2026-11-21T21:59:00.5Z stdout F one
      2026-11-21T21:59:10Z stderr F two
      2026-11-21T21:59:20.123456789Z stdout P thr
      2026-11-21T21:59:20.2Z stdout P e
      2026-11-21T21:59:20.3Z stdout F e
      somebody else's
      2026-11-21T21:59:30Z stdout F\s
      2026-11-21T21:59:40+00:00 stdout F:x last
      """;

  @TempDir
  private Path directory = Path.of("");

  /** Hears a log; whenever the reader waits, the next of these happens. When there is none, the listener leaves. */
  private static final class Story implements LogReader.Listener {
    private final Deque<Event> events = new ArrayDeque<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private boolean running = true;

    interface Event {
      void happen() throws IOException;
    }

    Story then(Event event) {
      events.add(event);
      return this;
    }

    @Override
    public void take(byte[] piece) {
      received.writeBytes(piece);
    }

    @Override
    public boolean staysConnected(Duration pause) {
      var next = events.poll();
      try {
        if (next != null) {
          next.happen();
        }
        return next != null;
      } catch (IOException failed) {
        throw new AssertionError(failed);
      }
    }

    String received() {
      return received.toString(StandardCharsets.UTF_8);
    }
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static LogOptions options(String... namesAndValues) {
    Map<String, List<String>> query = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      query.put(namesAndValues[i], List.of(namesAndValues[i + 1]));
    }
    return LogOptions.of(query, NOW);
  }

  private String read(String... namesAndValues) throws Exception {
    var path = directory.resolve("0.log");
    Files.writeString(path, LOG);
    var story = new Story();
    try (var reader = LogReader.open(path, options(namesAndValues))) {
      reader.read(story, () -> false);
    }
    return story.received();
  }

  @Test
  void parts_of_a_line_are_joined_and_strange_lines_left_out() throws Exception {
    assertEquals("one\ntwo\nthree\n\nlast\n", read());
  }

  @Test
  void the_last_lines_are_those_that_the_container_wrote() throws Exception {
    assertEquals("", read("tailLines", "0"));
    assertEquals("last\n", read("tailLines", "1"));
    assertEquals("three\n\nlast\n", read("tailLines", "4"));
    assertEquals("two\nthree\n\nlast\n", read("tailLines", "5"));
    assertEquals("one\ntwo\nthree\n\nlast\n", read("tailLines", "100"));
  }

  @Test
  void the_last_lines_of_a_long_log_are_found() throws Exception {
    var line = "2026-11-21T21:59:00Z stdout %s " + "x".repeat(700) + "%s\n";
    var text = new StringBuilder();
    for (int i = 0; i < 1_000; i++) {
      text.append(line.formatted(i % 5 == 4 ? "F" : "P", i));
    }
    var path = write("0.log", text.toString());
    var story = new Story();
    try (var reader = LogReader.open(path, options("tailLines", "150"))) {
      reader.read(story, () -> false);
    }
    var lines = story.received().lines().toList();
    assertEquals(150, lines.size());
    assertEquals("x".repeat(700) + "250", lines.getFirst().substring(0, 703));
  }

  @Test
  void times_are_as_long_as_each_other() throws Exception {
    assertEquals("""
        2026-11-21T21:59:00.500000000Z one
        2026-11-21T21:59:10.000000000Z two
        2026-11-21T21:59:20.123456789Z three
        2026-11-21T21:59:30.000000000Z\s
        2026-11-21T21:59:40.000000000+00:00 last
        """, read("timestamps", "true"));
  }

  @Test
  void nothing_older_is_told_than_was_asked_for() throws Exception {
    assertEquals("\nlast\n", read("sinceSeconds", "30"));
    assertEquals(read(), read("sinceSeconds", Long.toString(Long.MAX_VALUE)));
    assertEquals("\nlast\n", read("sinceTime", "2026-11-21T23:59:25+02:00"));
  }

  @Test
  void an_answer_ends_at_its_limit() throws Exception {
    assertEquals("one\nt", read("limitBytes", "5"));
    assertEquals("2026-", read("limitBytes", "5", "timestamps", "true"));
  }

  @Test
  void one_of_two_sources_can_be_heard_alone() throws Exception {
    assertEquals("two\n", read("stream", "Stderr"));
    assertEquals("one\nthree\n\nlast\n", read("stream", "Stdout"));
  }

  @Test
  void a_follower_hears_what_is_written_until_the_container_has_ended() throws Exception {
    var path = write("0.log", "2026-11-21T21:59:00Z stdout F a\n2026-11-21T21:59:01Z std");
    var story = new Story();
    story.then(() -> write("0.log", "out F b\n")).then(() -> write("0.log", "2026-11-21T21:59:02Z stdout F c\n"))
        .then(() -> {
          write("0.log", "2026-11-21T21:59:03Z stdout F d\n");
          story.running = false;
        });
    try (var reader = LogReader.open(path, options("follow", "true"))) {
      reader.read(story, () -> story.running);
    }
    assertEquals("a\nb\nc\nd\n", story.received());
  }

  @Test
  void a_follower_goes_on_with_the_next_file_when_all_of_the_old_one_is_read() throws Exception {
    var path = write("0.log", "2026-11-21T21:59:00Z stdout F a\n");
    var story = new Story();
    story.then(() -> Files.move(path, directory.resolve("0.log.old")))
        .then(() -> write("0.log.old", "2026-11-21T21:59:01Z stdout F b\n"))
        .then(() -> write("0.log", "2026-11-21T21:59:03Z stdout F d\n"))
        .then(() -> write("0.log.old", "2026-11-21T21:59:02Z stdout F c\n"))
        .then(() -> {
          write("0.log", "2026-11-21T21:59:04Z stdout F e\n");
          story.running = false;
        });
    try (var reader = LogReader.open(path, options("follow", "true"))) {
      reader.read(story, () -> story.running);
    }
    assertEquals("a\nb\nc\nd\ne\n", story.received());
  }

  @Test
  void the_last_lines_do_not_grow_while_they_are_read() throws Exception {
    var path = write("0.log", LOG);
    try (var file = LogFile.open(path)) {
      file.skipToLast(1, false);
      write("0.log", "2026-11-21T21:59:50Z stdout F later\n");
      assertTrue(file.next().isPresent());
      assertTrue(file.next().isEmpty());
    }
  }

  @Test
  void a_follower_who_leaves_ends_it() throws Exception {
    var path = write("0.log", LOG);
    var story = new Story();
    try (var reader = LogReader.open(path, options("follow", "1", "tailLines", "1"))) {
      reader.read(story, () -> true);
    }
    assertEquals("last\n", story.received());
  }

  @Test
  void a_wrong_option_is_named() {
    assertEquals("tailLines must be an integer of at least 0, not \"-1\"", refusal("tailLines", "-1"));
    assertEquals("limitBytes must be an integer of at least 1, not \"x\"", refusal("limitBytes", "x"));
    assertEquals("at most one of `sinceTime` or `sinceSeconds` may be specified",
        refusal("sinceSeconds", "1", "sinceTime", "2026-11-21T22:00:00Z"));
  }

  private static String refusal(String... namesAndValues) {
    return assertThrows(Refusal.class, () -> options(namesAndValues), Arrays.toString(namesAndValues)).text();
  }
}
