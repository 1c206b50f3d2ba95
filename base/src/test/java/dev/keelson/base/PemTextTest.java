package dev.keelson.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PemTextTest {
  private static final String CERTIFICATE =
      "-----BEGIN CERTIFICATE-----\n" + "QUJD".repeat(16) + "\nQQ==\n-----END CERTIFICATE-----\n";
  private static final String KEY = CERTIFICATE.replace("CERTIFICATE", "EC PRIVATE KEY");

  private static PemText pem(String text) {
    return PemText.decode("f", text.getBytes(UTF_8));
  }

  private static String problem(String text) {
    assertEquals("", pem(text).blocks());
    return String.valueOf(pem(text).missing("no key").getMessage());
  }

  @Test
  void blocks_are_found_however_they_were_pasted() {
    for (var saved : List.of("\uFEFF" + CERTIFICATE, CERTIFICATE.indent(4), CERTIFICATE.replace("\n", " \u00a0\r\n\n"),
        CERTIFICATE.replace('\n', ' '), "```\n" + CERTIFICATE + "```\n", "subject=CN = a\n" + CERTIFICATE)) {
      assertEquals(CERTIFICATE, pem(saved).blocks(), saved);
    }
    assertEquals(CERTIFICATE, PemText.decode("f", CERTIFICATE.getBytes(UTF_16LE)).blocks());
    assertEquals(CERTIFICATE, PemText.decode("f", ("M\u00fcller\n" + CERTIFICATE).getBytes(ISO_8859_1)).blocks());
    assertEquals(CERTIFICATE + KEY, pem(CERTIFICATE.strip() + KEY).blocks());
    assertEquals(CERTIFICATE, pem(KEY + CERTIFICATE).blocksWithoutKeys());
  }

  @Test
  void a_damaged_block_does_not_hide_the_others() {
    assertEquals(CERTIFICATE, pem(KEY.substring(0, 50) + "\n" + CERTIFICATE).blocks());
  }

  @Test
  void the_reason_for_a_missing_block_is_named() {
    assertEquals("f: no key: the file is empty", problem("\r\n"));
    assertEquals("f, line 2: no key: this block has no matching END line", problem("\n" + KEY.substring(0, 50)));
    assertEquals("f, line 3: no key: a character that is not base64", problem(KEY.replace("QQ==", "...")));
    assertEquals("f, line 1: no key: the base64 of this block is incomplete", problem(KEY.replace("QQ==", "Q")));
    assertTrue(problem(KEY.replace("EC", "ENCRYPTED")).contains("the key is encrypted"));
    assertTrue(problem(KEY.replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n")).contains("the key is encrypted"));
    assertTrue(problem(KEY.replace("--", "\u2014")).contains("line 1 has a typographic dash"));
  }
}
