package dev.keelson.orchestrator.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MemoTest {
  private final List<String> computed = new ArrayList<>();
  private final Memo<String> memo = new Memo<>(text -> {
    computed.add(text);
    return text + "!";
  });

  @Test
  void texts_with_the_same_hash_keep_their_own_values() {
    assertEquals(List.of("Aa!", "Aa!", "BB!"), Stream.of("Aa", "Aa", "BB").map(memo::of).toList());
    assertEquals(List.of("Aa", "BB"), computed);
  }

  @Test
  void a_long_text_is_not_kept() {
    var text = "x".repeat(1_000);
    assertEquals(memo.of(text), memo.of(text));
    assertEquals(2, computed.size());
  }
}
