/**
 * Tests controllers against an unreliable API that fails, loses responses and delivers events late.
 *
 * <p>Start at {@link dev.keelson.orchestrator.storm.Storm}, which runs controllers step by step on the test's thread,
 * so that a seed replays the same requests. Each run has an API server of its own.
 *
 * <p>Must not know: how controllers work. The tests check the objects in the API.
 */
@NullMarked
package dev.keelson.orchestrator.storm;

import org.jspecify.annotations.NullMarked;
