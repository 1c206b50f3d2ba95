package dev.keelson.localcluster.kubectl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KubectlCommandTest {
  @TempDir Path root;

  private Path kubectlIn(String directory) throws IOException {
    var file = Files.createFile(Files.createDirectories(root.resolve(directory)).resolve("kubectl"));
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }

  @Test
  void the_labs_own_kubectl_is_never_taken_for_the_real_one() throws IOException {
    var own = kubectlIn("lib/lab/bin");
    var real = kubectlIn("usr/bin");
    Files.createSymbolicLink(root.resolve("kubectl"), own);
    var path = own.getParent() + "::" + root;
    assertEquals(Optional.empty(), KubectlCommand.find(Map.of("PATH", path)));
    assertEquals(Optional.of(real), KubectlCommand.find(Map.of("PATH", path + ":" + real.getParent())));
    assertThrows(UserError.class, () -> KubectlCommand.find(Map.of("KEELSON_KUBECTL", own.toString())));
  }

  @Test
  void the_variable_wins_over_the_path() throws IOException {
    var named = kubectlIn("opt");
    assertEquals(Optional.of(named), KubectlCommand.find(
        Map.of("PATH", kubectlIn("usr/bin").getParent() + "", "KEELSON_KUBECTL", named.toString())));
  }
}
