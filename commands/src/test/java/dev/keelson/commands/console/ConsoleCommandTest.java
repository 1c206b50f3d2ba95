package dev.keelson.commands.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsoleCommandTest {
  @Test
  void the_link_has_the_namespace_of_the_flag_or_else_of_the_kubeconfig(@TempDir Path directory) throws IOException {
    assertEquals("/ui/?namespace=shop", ConsoleCommand.firstPage(kubeconfig(directory, "shop"), null));
    assertEquals("/ui/?namespace=default", ConsoleCommand.firstPage(kubeconfig(directory, "shop"), "default"));
    assertEquals("/ui/", ConsoleCommand.firstPage(kubeconfig(directory, ""), null));
  }

  @Test
  void an_invalid_namespace_is_refused_with_its_source(@TempDir Path directory) throws IOException {
    var file = kubeconfig(directory, "Shop");
    var ofFile = assertThrows(UserError.class, () -> ConsoleCommand.firstPage(file, null)).toString();
    assertTrue(ofFile.contains(file.toString()), ofFile);
    var ofFlag = assertThrows(UserError.class, () -> ConsoleCommand.firstPage(file, "a#b")).toString();
    assertTrue(ofFlag.contains("--namespace"), ofFlag);
  }

  private static Path kubeconfig(Path directory, String namespace) throws IOException {
    return Files.writeString(directory.resolve("config"), """
        current-context: here
        contexts:
        - name: here
          context: {namespace: "%s"}
        """.formatted(namespace));
  }
}
