package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ProductTest {
  @Test
  void the_version_is_that_of_the_jar_wherever_it_is() {
    assertEquals("1.2.3", Product.versionOf("jar:file:/keelson-base-9/keelson-base-1.2.3.jar!/P.class"));
    assertEquals("1.2.3~SNAPSHOT", Product.versionOf("jar:file:/lib/keelson-base-1.2.3-SNAPSHOT.jar!/P.class"));
    assertEquals("1.2.3-rc1", Product.versionOf("jar:file:/a%20b/lib/keelson-base-1.2.3-rc1.jar!/P.class"));
    assertEquals("unknown", Product.versionOf("file:/keelson/base/target/classes/P.class"));
  }

  @Test
  void architectures_have_the_names_of_go() {
    assertEquals("amd64", Product.architectureOf("amd64"));
    assertEquals("amd64", Product.architectureOf("x86_64"));
    assertEquals("arm64", Product.architectureOf("aarch64"));
  }
}
