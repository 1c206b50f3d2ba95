/**
 * Runs randomized tests with fixed seeds, so that a failure can be replayed.
 *
 * <p>Start at {@link dev.keelson.seeds.Seeds}. It has no state, and runs on JUnit's threads.
 *
 * <p>Must not know: what is tested.
 */
@NullMarked
package dev.keelson.seeds;

import org.jspecify.annotations.NullMarked;
