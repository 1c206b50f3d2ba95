package dev.keelson.agent.network.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.peer.PeerMonitor.Verdicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PathChangeNotifierTest {
  private final List<Set<String>> named = new ArrayList<>();
  private final PathChangeNotifier ends = new PathChangeNotifier("self", named::add);

  private void judge(Set<String> silent, Set<String> responding) {
    ends.accept(new Verdicts(Set.of(), silent, responding));
  }

  @Test
  void namesBothEndsOnceWhenAPathBreaks() {
    judge(Set.of(), Set.of("a", "b"));
    judge(Set.of("a"), Set.of("b"));
    judge(Set.of("a"), Set.of("b", "c"));

    assertEquals(List.of(Set.of("self", "a")), named);
  }

  @Test
  void namesThemAgainWhenItRecovers() {
    judge(Set.of("a", "b"), Set.of());
    judge(Set.of("b"), Set.of("a"));

    assertEquals(List.of(Set.of("self", "a", "b"), Set.of("self", "a")), named);
  }

  @Test
  void aSilentNodeThatIsNoLongerWatchedHasNotRecovered() {
    judge(Set.of("a"), Set.of());
    judge(Set.of(), Set.of());

    assertEquals(List.of(Set.of("self", "a")), named);
  }
}
