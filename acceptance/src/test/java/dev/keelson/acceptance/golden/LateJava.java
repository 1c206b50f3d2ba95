package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A run of our etcdctl as a background job, whose Java does not start until the test lets it. */
final class LateJava implements AutoCloseable {
  /** Only builtins, which leave blocked signals as they are. */
  private static final String JAVA = """
      #!/bin/sh
      exec 9<>gate
      echo "$KEELSON_ETCDCTL_HANDOVER" >notes
      read -r _ <&9
      exec "$REAL_JAVA_HOME/bin/java" "$@"
      """;

  private final Path home;
  private final Process process;

  /** @param words the arguments, as a shell reads them */
  LateJava(Path parent, String words, Map<String, String> environment) throws IOException {
    home = Files.createTempDirectory(parent, "run-");
    var jdk = Path.of(System.getProperty("java.home"));
    Files.copy(jdk.resolve("release"), home.resolve("release"));
    var java = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("java"), JAVA);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    var builder = new ProcessBuilder("bash", "-c", "mkfifo gate; trap '' INT; exec \"$0\" " + words,
        Program.etcdctlUnderTest().toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL"));
    builder.environment().putAll(environment);
    builder.environment().put("KEELSON_JAVA_HOME", home.toString());
    builder.environment().put("REAL_JAVA_HOME", jdk.toString());
    process = builder.directory(home.toFile()).redirectErrorStream(true)
        .redirectOutput(home.resolve("output").toFile()).start();
  }

  /** Empty if there is no such file in the working directory. */
  String read(String name) {
    try {
      return Files.readString(home.resolve(name));
    } catch (IOException missing) {
      return "";
    }
  }

  /** Standard output and standard error. */
  String output() {
    return read("output");
  }

  void awaitOutput(String text) {
    Await.until(text, CommandRun.LIMIT, this::output, () -> output().contains(text));
  }

  /** Waits until the C program has ended, and returns what it tells Java. */
  String awaitHandover() {
    Await.until("the start of Java", CommandRun.LIMIT, this::output, () -> read("notes").endsWith("\n"));
    return read("notes");
  }

  void startJava() throws IOException {
    awaitHandover();
    write("gate");
  }

  /** Writes a line to a FIFO in the working directory. Opening it for reading too does not wait for a dead reader. */
  void write(String name) throws IOException {
    try (var fifo = new RandomAccessFile(home.resolve(name).toFile(), "rw")) {
      fifo.write('\n');
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  void signal(String name) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor());
  }

  /** The output, and then the exit code. */
  String awaitExit() throws InterruptedException {
    var exited = process.waitFor(CommandRun.LIMIT.toSeconds(), TimeUnit.SECONDS);
    return output() + (exited ? "exit " + process.exitValue() : Outcome.CUT_SHORT);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
