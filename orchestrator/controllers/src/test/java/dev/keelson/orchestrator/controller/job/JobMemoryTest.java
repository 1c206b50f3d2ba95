package dev.keelson.orchestrator.controller.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.batch.v1.Job;
import org.junit.jupiter.api.Test;

class JobMemoryTest {
  private static Job job(int version) {
    return Job.of(
        Yaml.object("{metadata: {name: 'pi', namespace: 'default', uid: 'j', resourceVersion: '" + version + "'}}"));
  }

  @Test
  void aWriteHidesAnOutdatedCacheButNotARestoredJob() {
    var memory = new JobMemory();
    memory.recordWrite(job(10));
    assertEquals(job(10), memory.newest(job(8)));
    assertEquals(job(10), memory.newest(job(9)));
    assertEquals(job(10), memory.newest(job(10)));
    assertEquals(job(5), memory.newest(job(5)));
  }
}
