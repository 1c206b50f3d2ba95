package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A jailed rsync whose standard input and output are connected to another node. {@link #firstError} is for the caller
 * of {@link #run}, after that has returned; the other methods are for any thread.
 */
final class Rsync implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int LINE_MAX = 400;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);
  private static final Pattern PROGRESS = Pattern.compile("([\\d.,]+[KMGTP]?) +\\d+% +(\\S+)B/s.*");

  private final Process process;
  private String firstError = "";

  Rsync(Process process) {
    this.process = process;
  }

  /** Relays until rsync exits, and returns its exit code. Pipes block, so all threads are platform threads. */
  int run(PeerConnection link, Consumer<String> progress) throws InterruptedException {
    Threads.startPlatform("rsync", () -> {
      try (var input = process.getOutputStream()) {
        copy(link.input(), input);
      } catch (IOException _) {
        // rsync reports the broken stream.
      }
    });
    var sender = Threads.startPlatform("rsync", () -> {
      try (var output = process.getInputStream()) {
        copy(output, link.output());
      } catch (IOException _) {
        // rsync reports this too.
      }
    });
    var reader = Threads.startPlatform("rsync", () -> readMessages(progress));
    int code = process.waitFor();
    var _ = sender.join(DRAIN_TIMEOUT);
    reader.join();
    return code;
  }

  private static void copy(InputStream from, OutputStream to) throws IOException {
    var buffer = new byte[BUFFER_BYTES];
    for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
      to.write(buffer, 0, read);
      to.flush();
    }
  }

  private void readMessages(Consumer<String> progress) {
    var line = new StringBuilder();
    try (var messages = process.getErrorStream()) {
      for (int next = messages.read(); next >= 0; next = messages.read()) {
        if (next == '\r' || next == '\n') {
          parseLine(line.toString().strip(), progress);
          line.setLength(0);
        } else if (line.length() < LINE_MAX) {
          line.append(next < ' ' || next > '~' ? '?' : (char) next);
        }
      }
    } catch (IOException _) {
      // Ignored: the exit code reports failures.
    }
  }

  private void parseLine(String line, Consumer<String> progress) {
    int error = line.indexOf("rsync"); // It can follow an unfinished line of progress.
    var match = PROGRESS.matcher(line);
    if (error < 0 && match.matches()) {
      progress.accept("copied " + match.group(1) + "B at " + match.group(2) + "B/s");
    } else if (firstError.isEmpty() && !line.contains("has vanished")) {
      firstError = line.substring(Math.max(error, 0));
    }
  }

  String firstError() {
    return firstError;
  }

  int awaitExit() throws InterruptedException {
    return process.waitFor();
  }

  @Override
  public void close() {
    Jail.kill(process);
  }
}
