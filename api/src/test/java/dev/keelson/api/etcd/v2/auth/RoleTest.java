package dev.keelson.api.etcd.v2.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleTest {
  /** One pattern, one key: whether the key alone is permitted, and whether everything below it is. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      /a       | /a      | true  | false
      /a       | /a/     | false | false
      /a       | /a/b    | false | false
      /a       | /ab     | false | false
      /a*      | /a      | true  | true
      /a*      | /ab     | true  | true
      /a*      | /a/b    | true  | true
      /a/*     | /a      | false | false
      /a/*     | /a/     | true  | true
      /a/*     | /a/b    | true  | true
      /a/*     | /ab     | false | false
      /*       | /       | true  | true
      /*       | ``      | false | false
      *        | ``      | true  | true
      /a*b     | /a*b    | true  | false
      /a*b     | /axb    | false | false
      ``       | ``      | false | false
      ``       | /a      | false | false
      """)
  void a_pattern_stands_for_one_key_or_for_all_that_begins_so(String pattern, String key, boolean one, boolean all) {
    var reader = new Role("r", NameList.of(List.of("/other", pattern)), NameList.NONE);
    var writer = new Role("w", NameList.NONE, NameList.of(List.of("/other", pattern)));
    assertEquals(one, reader.permits(key, false, false));
    assertEquals(all, reader.permits(key, false, true));
    assertEquals(one, writer.permits(key, true, false));
    assertEquals(all, writer.permits(key, true, true));
    assertEquals(List.of(false, false), List.of(reader.permits(key, true, false), writer.permits(key, false, false)));
  }

  @Test
  void root_may_everything_whatever_its_patterns_are() {
    assertEquals(List.of(true, true), List.of(Role.ROOT.permits("", true, true), Role.ROOT.permits("", false, false)));
  }
}
