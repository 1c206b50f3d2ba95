package dev.keelson.etcdctl.go;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.base.GoQuote;
import dev.keelson.base.GoSyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values as Go 1.x prints and reads them; the texts of errors were taken from etcdctl 3.4.23. */
final class GoTextTest {
  @ParameterizedTest
  @CsvSource({"0x10,0,16", "010,0,8", "0b11,0,3", "-7,10,-7", "ff,16,255"})
  void a_number_may_bring_its_radix(String text, int radix, long value) throws GoSyntaxException {
    assertEquals(value, GoNumber.parseInt(text, radix));
  }

  @Test
  void a_number_that_is_none_is_refused_in_gos_words() {
    assertEquals("strconv.ParseInt: parsing \"x\": invalid syntax",
        assertThrows(GoSyntaxException.class, () -> GoNumber.parseInt("x", 10)).text());
    assertEquals("strconv.ParseInt: parsing \"99999999999999999999\": value out of range",
        assertThrows(GoSyntaxException.class, () -> GoNumber.parseInt("99999999999999999999", 10)).text());
    assertEquals("strconv.ParseUint: parsing \"zz\": invalid syntax",
        assertThrows(GoSyntaxException.class, () -> GoNumber.parseUnsigned("zz", 16)).text());
  }

  @Test
  void characters_of_any_size_stay_whole_beside_an_escape() {
    assertEquals(Optional.of("é世🚢\t"), GoUnquote.unquote("\"é世🚢\\t\""));
  }

  @Property(tries = 500)
  void what_is_quoted_is_unquoted_again(@ForAll String text) {
    var valid = new String(text.getBytes(StandardCharsets.UTF_8),
        StandardCharsets.UTF_8);
    assertEquals(Optional.of(valid), GoUnquote.unquote(GoQuote.quote(valid)));
  }
}
