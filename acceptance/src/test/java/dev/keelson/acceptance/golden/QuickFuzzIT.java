package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes the C part of etcdctl under AddressSanitizer and UBSan with command lines, environments and responses.
 * {@code -Dseed=7} selects other inputs, and {@code -Dkeelson.fuzz.seconds=3600} continues for that long.
 */
@Tag("store")
final class QuickFuzzIT {
  private static final int INPUTS = 200_000;
  /** Shows that the inputs reach every way in which the program can end. */
  private static final Pattern EVERY_OUTCOME = Pattern.compile(
      "answered=[1-9]\\d* handed-over=[1-9]\\d* handed-over-after-request=[1-9]\\d* exited=[1-9]");

  private record Result(int exit, String output) {}

  @Test
  void no_input_causes_a_memory_error_or_a_false_success(@TempDir Path home) throws Exception {
    var compiler = run("sh", "-c", "echo 'int main(void) { return 0; }'"
        + " | gcc -x c -fsanitize=address,undefined -o \"$0\" -", home.resolve("empty").toString());
    assumeTrue(compiler.exit() == 0, "needs gcc with its sanitizers: " + compiler.output());
    var script = Path.of(System.getProperty("keelson.sources", ".."), "etcdctl-compat/src/test/c/build.sh");
    var build = run("bash", script.toString(), home.toString());
    assertEquals(0, build.exit(), build::output);

    var seed = System.getProperty("seed", "0");
    var fuzz = run(home.resolve("fuzz").toString(), seed, Integer.toString(INPUTS),
        System.getProperty("keelson.fuzz.seconds", "0"));
    System.out.print(fuzz.output());
    assertEquals(0, fuzz.exit(), () -> "seed " + seed + ":\n" + fuzz.output());
    assertTrue(EVERY_OUTCOME.matcher(fuzz.output()).find(), fuzz::output);
  }

  private static Result run(String... command) throws IOException, InterruptedException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
