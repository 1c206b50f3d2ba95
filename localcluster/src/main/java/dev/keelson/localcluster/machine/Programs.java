package dev.keelson.localcluster.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.base.file.SearchPath;
import dev.keelson.base.worker.Threads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Finds and runs the machine's programs. */
public final class Programs {
  /** The PATH plus the sbin directories, which root's PATH may lack after {@code su}. */
  private static final String PATH =
      Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin") + ":/usr/local/sbin:/usr/sbin:/sbin";

  /** Variables that are meant for the command, not for the servers and agents that it starts. */
  private static final List<String> WITHHELD = List.of("KEELSON_JOIN", "KEELSON_AOT_TRAINING", "NOTIFY_SOCKET");

  public static final class Result {
    private final int status;
    private final byte[] output;
    private final String errors;

    private Result(int status, byte[] output, String errors) {
      this.status = status;
      this.output = output;
      this.errors = errors;
    }

    public boolean succeeded() {
      return status == 0;
    }

    public byte[] output() {
      return output;
    }

    /** Returns the lines of standard output; none if the program failed. */
    public List<String> lines() {
      return succeeded() ? new String(output, UTF_8).lines().toList() : List.of();
    }

    /** Returns standard error as one line, or else the exit code. */
    public String errorText() {
      return errors.isBlank() ? "exit code " + status : errors.strip().replaceAll("\\s+", " ");
    }
  }

  private Programs() {}

  public static Optional<Path> find(String name) {
    return SearchPath.find(name, PATH);
  }

  static ProcessBuilder builder(List<String> command) {
    var words = new ArrayList<>(command);
    find(words.getFirst()).ifPresent(file -> words.set(0, file.toString()));
    var builder = new ProcessBuilder(words).directory(new File("/"));
    builder.environment().put("PATH", PATH);
    builder.environment().keySet().removeAll(WITHHELD);
    return builder;
  }

  static Result run(String... command) {
    return run(List.of(command), "");
  }

  /** A program that is not installed fails like any other. */
  public static Result run(List<String> command, String input) {
    try (var readers = Threads.executor("program-output")) {
      var process = builder(command).start();
      var output = readers.submit(() -> read(process.getInputStream()));
      var errors = readers.submit(() -> read(process.getErrorStream()));
      try (var in = process.getOutputStream()) {
        in.write(input.getBytes(UTF_8));
      } catch (IOException _) {
        // It has exited early; its status and errors say why.
      }
      return new Result(process.waitFor(), output.get(), new String(errors.get(), UTF_8));
    } catch (IOException | ExecutionException failed) {
      return new Result(127, new byte[0], String.valueOf(failed.getMessage()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted while " + command.getFirst() + " was running: run this command again", stopped);
    }
  }

  /** A program that writes more than the limit fails on the closed pipe. */
  private static byte[] read(InputStream stream) throws IOException {
    try (stream) {
      return stream.readNBytes(TextFile.BYTES_MAX);
    }
  }
}
