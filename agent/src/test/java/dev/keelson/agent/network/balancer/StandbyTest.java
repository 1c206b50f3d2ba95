package dev.keelson.agent.network.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyTest {
  /**
   * One character for each probe: o = the owner replies, b or r = a rival does, . = nobody, x = it was not sent, v =
   * another successor vouches for the owner, d = nobody replies and this node receives nothing, u = nobody replies and
   * the owner's pods are unreachable, B = a rival replies while they are.
   */
  @ParameterizedTest(name = "{3}")
  @CsvSource({
      "1, ...................., --------------------, an address that never replied is in another network",
      "1, uuuuuuuo.,            -----AA--,            unless its owner is unreachable as after a power cut of all",
      "1, uuuuuuu..,            -----AA--,            and only for that time",
      "1, uuuuuuBuu,            -----AAAA,            a rival that yields is not taken for that owner",
      "1, uuuuuuBBBB,           -----AAAA-,           but one that insists wins",
      "1, o.....o.....o,        -------------,        lost probes change nothing",
      "1, oxxxxxxxxxx,          -----------,          a probe that was not sent is no miss",
      "1, o.......o.,           ------AA--,           the first successor stands in until the owner is back",
      "2, o............o,       ------------A-,       the second waits twice as long",
      "2, o.......r.......,     ----------------,     and does nothing when the first stands in",
      "2, o............r,       ------------A-,       of two that stand in the second yields",
      "1, o......bb......bbbb,  ------AAAAAAAAAAAA-,  and the first only if the other insists",
      "1, o......b.b..b.b,      ------AAAAAAAA-,      also when some of its replies are lost",
      "1, o......rrrrrrrrrrrr,  ------AAAAAAAAAAAA-,  of two firsts the one with the lower card waits longer",
      "1, odddddddddddddddo,    -----------------,    a node that receives nothing never stands in",
      "1, odddd.o,              -------,              nor with the misses of that time",
      "1, o......d.....,        ------A-----A,        and it yields until it receives again",
      "1, o....v....v.....v,    -----------------,    a second opinion counts as a reply",
      "1, o.......v,            ------AA-,            also after this node has taken over",
  })
  void stands_in(int place, String probes, String expected, String what) {
    var standby = new Standby();
    var states = new StringBuilder();
    probes.chars().forEach(probe -> {
      standby.setOwnerUnreachable(probe == 'u' || probe == 'B');
      if (probe != 'x') {
        standby.probeSent();
      }
      if (probe == 'v') {
        standby.onVouch("o");
      } else if (".xdu".indexOf(probe) < 0) {
        standby.onReply(Character.toString(probe));
      }
      standby.evaluate(place, "q", probe == 'd' && standby.needsIsolationCheck(place));
      states.append(standby.isActive() ? 'A' : '-');
    });
    assertEquals(expected, states.toString(), what);
  }

  @Test
  void a_node_that_stands_in_probes_quickly_only_while_it_has_a_rival() {
    var standby = new Standby();
    standby.onReply("o");
    for (int i = 0; i <= Standby.MISSES; i++) {
      standby.probeSent();
      standby.evaluate(1, "q", false);
    }
    assertTrue(standby.isActive());
    assertFalse(standby.isSuspicious());

    standby.onReply("r");
    standby.evaluate(1, "q", false);
    assertTrue(standby.isActive() && standby.isSuspicious());
  }
}
