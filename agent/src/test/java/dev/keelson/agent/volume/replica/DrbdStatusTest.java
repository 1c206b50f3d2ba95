package dev.keelson.agent.volume.replica;

import static dev.keelson.orchestrator.replication.DrbdState.Connection.CONNECTED;
import static dev.keelson.orchestrator.replication.DrbdState.Connection.CONNECTING;
import static dev.keelson.orchestrator.replication.DrbdState.Connection.STAND_ALONE;
import static dev.keelson.orchestrator.replication.DrbdState.Disk.CONSISTENT;
import static dev.keelson.orchestrator.replication.DrbdState.Disk.INCONSISTENT;
import static dev.keelson.orchestrator.replication.DrbdState.Disk.UNKNOWN;
import static dev.keelson.orchestrator.replication.DrbdState.Disk.UP_TO_DATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.replication.DrbdState;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DrbdStatusTest {
  private static final String COUNTERS = "    ns:0 nr:8 dw:8 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:%d\n";

  @Test
  void each_device_has_its_own_state() {
    var devices = DrbdStatus.parse("version: 8.4.11 (api:1/proto:86-101)\nsrcversion: 1 \n"
        + " 0: cs:Unconfigured\n\n"
        + "7800: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s---d-\n" + COUNTERS.formatted(0)
        + "7801: cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----\n" + COUNTERS.formatted(2_048)
        + "\t[=>..................] sync'ed: 10.0% (2048/2276)K\n"
        + "7802: cs:StandAlone ro:Secondary/Unknown ds:Consistent/DUnknown   r-----\n" + COUNTERS.formatted(0));

    assertEquals(Map.of(0, DrbdStatus.DETACHED,
        7_800, new DrbdStatus(new DrbdState(true, UP_TO_DATE, CONNECTING, false, UNKNOWN, true), 0),
        7_801, new DrbdStatus(new DrbdState(false, INCONSISTENT, CONNECTED, true, UP_TO_DATE, false), 2 << 20),
        7_802, new DrbdStatus(new DrbdState(false, CONSISTENT, STAND_ALONE, false, UNKNOWN, false), 0)), devices);
  }
}
