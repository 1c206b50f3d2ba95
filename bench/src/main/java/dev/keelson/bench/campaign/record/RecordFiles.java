package dev.keelson.bench.campaign.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingLong;

import dev.keelson.bench.campaign.record.Records.Append;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Holders;
import dev.keelson.bench.campaign.record.Records.Period;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.Records.Status;
import dev.keelson.bench.campaign.record.Records.Writes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** A directory of records, one a line. The probes append to some of its files themselves. */
public record RecordFiles(Path directory) {
  public static final String EPISODES = "episodes.log";
  public static final String TIMELINE = "timeline.log";
  public static final String CENSUS = "census.log";
  public static final String REQUESTS = "requests.log";
  public static final String HOLDERS = "holders.log";
  public static final String STATUS = "status.log";
  public static final String ACKNOWLEDGED = "acknowledged.log";
  public static final String STORED = "stored.log";
  /** Exists if m3 is a witness. */
  public static final String WITNESS = "witness";

  private static final String WRITER = "writer.log";
  /** Enough for the last ten seconds of any file. */
  private static final int TAIL_BYTES = 64 << 10;

  public void append(String file, String line) {
    try {
      Files.writeString(directory.resolve(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public Records read() {
    return new Records(Files.exists(directory.resolve(WITNESS)),
        all(EPISODES, Period::parse, Period::begin), all(TIMELINE, Span::parse, Span::begin),
        all(CENSUS, Census::parse, Census::time), all(REQUESTS, Request::parse, Request::time),
        all(WRITER, Append::parse, Append::time), all(HOLDERS, Holders::parse, Holders::time),
        all(STATUS, Status::parse, Status::begin), new Writes(keys(ACKNOWLEDGED), keys(STORED)));
  }

  public List<Request> latestRequests() {
    return lines(REQUESTS, TAIL_BYTES).stream().map(Request::parse).toList();
  }

  public List<Holders> latestHolders() {
    return lines(HOLDERS, TAIL_BYTES).stream().map(Holders::parse).toList();
  }

  private Set<String> keys(String file) {
    return lines(file, Long.MAX_VALUE).stream().map(words -> words[0]).collect(Collectors.toSet());
  }

  private <T> List<T> all(String file, Function<String[], T> parser, ToLongFunction<T> time) {
    return lines(file, Long.MAX_VALUE).stream().map(parser).sorted(comparingLong(time)).toList();
  }

  /** Returns the words of each complete line in the file's last {@code bytes}. */
  private List<String[]> lines(String file, long bytes) {
    var path = directory.resolve(file);
    if (!Files.exists(path)) {
      return List.of();
    }
    try (var input = Files.newInputStream(path)) {
      long skipped = Math.max(0, Files.size(path) - bytes);
      input.skipNBytes(skipped);
      var lines = new String(input.readAllBytes(), UTF_8).split("\n", -1);
      return Arrays.stream(lines, skipped > 0 ? 1 : 0, lines.length - 1).map(line -> line.split(" ", -1)).toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
