package dev.keelson.api.etcd.corruption;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VerdictTest {
  private static final HashSample OWN = new HashSample(100, 50, 10, OptionalInt.of(1));
  private static final Map<String, HashSample> OTHERS = Map.of(
      "same", OWN,
      "ahead", new HashSample(105, 53, 10, OptionalInt.of(1)),
      "other", new HashSample(105, 53, 10, OptionalInt.of(2)),
      "third", new HashSample(100, 50, 10, OptionalInt.of(3)),
      "behind", new HashSample(90, 45, 10, OptionalInt.empty()),
      "compacted", new HashSample(105, 53, 40, OptionalInt.of(2)),
      "fewer-writes", new HashSample(100, 49, 10, OptionalInt.empty()),
      "more-writes", new HashSample(100, 51, 10, OptionalInt.of(1)));

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | 3 | same                      | CONFIRMED
      true  | 3 | other ahead               | CONFIRMED
      true  | 3 | other other               | OUTVOTED
      true  | 3 | fewer-writes fewer-writes | OUTVOTED
      true  | 3 | more-writes more-writes   | OUTVOTED
      true  | 3 | other                     | OPEN
      true  | 3 | other behind              | OPEN
      true  | 3 | compacted compacted       | OPEN
      true  | 3 | other third               | SPLIT
      true  | 2 | other                     | SPLIT
      true  | 5 | other other same          | OPEN
      true  | 5 | other other other same    | OUTVOTED
      true  | 4 | other other same          | SPLIT
      false | 0 | behind                    | OPEN
      false | 3 | same                      | OPEN
      false | 1 | other                     | OUTVOTED
      """)
  void only_a_majority_that_agrees_decides(boolean isVoter, int voters, String others, Verdict expected) {
    assertEquals(expected, Verdict.of(OWN, isVoter, Stream.of(others.split(" ")).map(OTHERS::get).toList(), voters));
  }
}
