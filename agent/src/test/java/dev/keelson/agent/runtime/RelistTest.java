package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A runtime with one running container, right after a complete list. */
final class RelistTest {
  private Instant now = Instant.EPOCH;
  private FakeRuntime runtime;
  private Cri cri;
  private Relist relist;
  private String sandbox;
  private String container;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException, CriFailure {
    runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
    cri = Cri.open(directory.resolve("cri.sock"));
    var config = PodSandboxConfig.getDefaultInstance();
    sandbox = cri.sandboxes().run(config, "");
    container = cri.containers().create(sandbox, ContainerConfig.getDefaultInstance(), config);
    cri.containers().start(container);
    relist = new Relist(cri, () -> now);
    assertFalse(relist.next().container().test(container));
  }

  @AfterEach
  void stop() {
    cri.close();
    runtime.close();
  }

  @Test
  void what_runs_is_not_transferred_again() throws CriFailure {
    int before = runtime.listed();
    var stopped = relist.next();
    assertFalse(stopped.container().test(container) || stopped.sandbox().test(sandbox));
    assertEquals(before, runtime.listed());
  }

  @Test
  void what_has_stopped_is_found_by_the_next_list() throws CriFailure {
    runtime.loseSandboxes();
    var stopped = relist.next();
    assertTrue(stopped.container().test(container) && stopped.sandbox().test(sandbox));
  }

  @Test
  void what_another_program_has_removed_is_found_by_the_next_complete_list() throws CriFailure {
    cri.sandboxes().remove(sandbox);
    now = now.plus(Relist.FULL_LIST_PERIOD);
    var stopped = relist.next();
    assertTrue(stopped.container().test(container) && stopped.sandbox().test(sandbox));
  }

  @Test
  void the_list_after_a_failure_is_complete() throws CriFailure {
    runtime.failing(1);
    assertThrows(CriFailure.class, relist::next);
    runtime.failing(0);
    runtime.loseSightOfOne();
    assertTrue(relist.next().container().test(container));
  }
}
