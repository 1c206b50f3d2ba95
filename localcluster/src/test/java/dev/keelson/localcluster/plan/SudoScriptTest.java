package dev.keelson.localcluster.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sudo of a node. A script replaces id, so that the test needs no root. */
final class SudoScriptTest {
  @TempDir Path bin;

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      sudo -E -u root A=b sh -c 'echo $A' | b
      sudo sh -c 'exit 3'; echo $?        | 3
      HOME=/ sudo -i <<<pwd               | /
      sudo -s 'true && echo shell'        | shell
      sudo; echo $?                       | 1
      sudo --chroot=/ true; echo $?       | 1
      ID=1000 sudo true; echo $?          | 1
      """)
  void it_runs_the_command_or_refuses(String command, String printed) throws IOException {
    assertTrue(Files.writeString(bin.resolve("sudo"), Scripts.text("sudo.sh")).toFile().setExecutable(true));
    assertTrue(Files.writeString(bin.resolve("id"), "#!/bin/sh\necho ${ID:-0}").toFile().setExecutable(true));
    var shell = new ProcessBuilder("bash", "-c", command).redirectError(ProcessBuilder.Redirect.DISCARD);
    shell.environment().put("PATH", bin + ":/usr/bin:/bin");
    assertEquals(printed + "\n", new String(shell.start().getInputStream().readAllBytes(), UTF_8));
  }
}
