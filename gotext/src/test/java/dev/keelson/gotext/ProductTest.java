package dev.keelson.gotext;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ProductTest {
  @Test
  void the_version_is_that_of_the_jar_wherever_it_is() {
    assertEquals("1.2.3", Product.versionOf("file:/keelson-gotext-9/lib/keelson-gotext-1.2.3-SNAPSHOT.jar"));
    assertEquals("1.2.3-rc1", Product.versionOf("file:/a%20b/lib/keelson-gotext-1.2.3-rc1.jar"));
    assertEquals("unknown", Product.versionOf("file:/keelson/gotext/target/classes/"));
  }

  @Test
  void architectures_have_the_names_of_go() {
    assertEquals("amd64", Product.architectureOf("amd64"));
    assertEquals("amd64", Product.architectureOf("x86_64"));
    assertEquals("arm64", Product.architectureOf("aarch64"));
  }
}
