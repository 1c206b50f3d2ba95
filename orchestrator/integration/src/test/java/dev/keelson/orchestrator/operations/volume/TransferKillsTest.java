package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Next;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Injects each fault before each write and job of a transfer, while a pod appends to whatever copy it can reach. */
final class TransferKillsTest {
  private static final String VOLUME = "data";

  enum Kind { MOVE, RESTORE }

  enum Fault { DRIVER_DIES, DRIVER_IS_OVERTAKEN, AGENTS_RESTART, SOURCE_DIES, TARGET_DIES, JOB_FAILS, USER_CANCELS }

  @ParameterizedTest
  @CsvSource({"MOVE,b", "RESTORE,a", "RESTORE,b"})
  void exactly_one_complete_copy_is_in_use(Kind kind, String target, @TempDir Path directory)
      throws IOException, InterruptedException {
    try (var api = LiveApi.start(directory)) {
      var nodes = new TwoNodes(api, new CachedReads(api.server().transport(User.SERVER)));
      var faultless = new Run(nodes, kind, target, Fault.DRIVER_DIES, Integer.MAX_VALUE);
      assertEquals(Phase.DONE, faultless.play());
      for (var fault : Fault.values()) {
        // The source of a restore in place is its target.
        if (fault == Fault.SOURCE_DIES && target.equals("a")) {
          continue;
        }
        var results = new HashSet<String>();
        for (int at = 1; at <= faultless.writes; at++) {
          results.add(new Run(nodes, kind, target, fault, at).play().name());
        }
        boolean mayAbort = switch (fault) {
          case DRIVER_DIES, DRIVER_IS_OVERTAKEN -> false;
          case AGENTS_RESTART, SOURCE_DIES -> kind == Kind.MOVE;
          case TARGET_DIES, JOB_FAILS, USER_CANCELS -> true;
        };
        assertEquals(mayAbort ? Set.of("DONE", "FAILED") : Set.of("DONE"), results, fault.name());
      }
    }
  }

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static final class Run {
    private final TwoNodes nodes;
    private final Kind kind;
    private final String target;
    private final Fault fault;
    private final int at;
    private final String name;
    private int writes;
    private boolean committed;
    private String acknowledged = "live";
    private String replaced = "";

    Run(TwoNodes nodes, Kind kind, String target, Fault fault, int at) {
      this.nodes = nodes;
      this.kind = kind;
      this.target = target;
      this.fault = fault;
      this.at = at;
      this.name = fault + " before write " + at;
    }

    Phase play() throws IOException, InterruptedException {
      nodes.clear();
      nodes.deploy(VOLUME);
      agent("a").inUse = true;
      assertEquals(List.of(VOLUME), kind == Kind.MOVE
          ? nodes.transfers().move(TwoNodes.CLAIM, target) : List.of(nodes.restore(TwoNodes.CLAIM, target)));
      nodes.beforeWrite = () -> {
        checkAndAppend();
        writes++;
        if (writes == at) {
          inject();
        }
      };
      drive();
      revive();
      runPod();
      checkAndAppend();

      var state = nodes.state(VOLUME);
      var home = committed ? target : "a";
      assertEquals(committed ? Phase.DONE : Phase.FAILED, state.transfer().phase(), name);
      assertEquals("/" + home, state.volume().spec().local().path(), name);
      for (var node : List.of("a", "b")) {
        assertEquals(node.equals(home), agent(node).inUse, name);
        assertEquals(node.equals(home) ? acknowledged : "", agent(node).home, name);
        assertEquals("", agent(node).held + agent(node).incoming, name);
      }
      assertEquals(replaced, String.join("", agent("a").setAside.values()), name);
      assertEquals(Optional.empty(), new TransferSecret(nodes.admin, state.transfer().id()).read(), name);
      return state.transfer().phase();
    }

    private void drive() {
      var driver = nodes.driver(VOLUME);
      for (int step = 0; step < 40; step++) {
        try {
          var next = driver.step();
          if (next instanceof Next.Done) {
            return;
          }
          if (next instanceof Next.Retry) {
            revive(); // after the commit, the driver waits for the target
          }
        } catch (Killed _) {
          driver = nodes.driver(VOLUME);
        } catch (Refusal conflict) {
          assertTrue(Agents.isTransient(conflict), name);
        } catch (InterruptedException interrupted) {
          throw new IllegalStateException(interrupted);
        }
        if (!nodes.silent.isEmpty()) {
          nodes.pass(Agents.AGENT_TIMEOUT.plusSeconds(1));
        }
        runPod();
      }
      throw new AssertionError(name + " is stuck at " + nodes.state(VOLUME).transfer());
    }

    private void inject() {
      switch (fault) {
        case DRIVER_DIES -> throw new Killed();
        case DRIVER_IS_OVERTAKEN -> drive(); // and then the first driver's request arrives
        case AGENTS_RESTART -> List.of("a", "b").forEach(node -> agent(node).restart());
        case SOURCE_DIES -> kill("a");
        case TARGET_DIES -> kill(target);
        case JOB_FAILS -> agent(target).failsNextJob = true;
        case USER_CANCELS -> {
          if (committed) {
            assertThrows(UserError.class, () -> nodes.transfers().cancel(TwoNodes.CLAIM));
          } else {
            nodes.transfers().cancel(TwoNodes.CLAIM);
          }
        }
      }
    }

    private void kill(String node) {
      nodes.silent.add(node);
      nodes.setReady(node, false);
      agent(node).restart();
      agent(node).inUse = false;
    }

    private void revive() {
      for (var node : nodes.silent) {
        nodes.setReady(node, true);
        agent(node).cleanUp(nodes.state(VOLUME).transfer());
      }
      nodes.silent.clear();
    }

    /** Acts as the scheduler, and as an agent that knows nothing of transfers. */
    private void runPod() {
      var pod = nodes.admin.find(Pod.TYPE, TwoNodes.POD).orElse(null);
      if (pod == null) {
        return;
      }
      var node = pod.spec().nodeName();
      if (node.isEmpty()) {
        node = PersistentVolumes.localNode(nodes.state(VOLUME).volume()).orElseThrow();
        nodes.admin.post(ResourceTypes.PODS, TwoNodes.POD, "binding",
            Yaml.object("{apiVersion: v1, kind: Binding, metadata: {name: app}, target: {name: " + node + "}}"));
      }
      if (!nodes.silent.contains(node)) {
        agent(node).inUse = !pod.isDeleting() && !agent(node).home.isEmpty();
        if (pod.isDeleting()) {
          nodes.remove(ResourceTypes.PODS, TwoNodes.POD);
        }
      }
    }

    private void checkAndAppend() {
      var state = nodes.state(VOLUME);
      if (!committed && state.transfer().phase() == Phase.COMMITTED) {
        committed = true;
        if (kind == Kind.RESTORE) {
          replaced = acknowledged;
          acknowledged = ModelAgent.BACKUP;
        }
      }
      var home = PersistentVolumes.localNode(state.volume()).orElseThrow();
      assertEquals(committed ? target : "a", home, name);
      var valid = agent(home);
      assertEquals(acknowledged, valid.home + (committed ? valid.incoming : valid.held), name);
      var other = home.equals("a") ? "b" : "a";
      assertTrue(nodes.silent.contains(other) || (agent(other).home.isEmpty() && !agent(other).inUse), name);
      if (valid.inUse) {
        assertEquals(acknowledged, valid.home, name);
        valid.home += "+";
        acknowledged += "+";
      }
    }

    private ModelAgent agent(String node) {
      return nodes.agent(node, VOLUME);
    }
  }
}
