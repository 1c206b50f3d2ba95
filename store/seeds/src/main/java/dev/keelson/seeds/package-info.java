/**
 * Tests whose chance comes from a seed, so that a failure can be replayed.
 *
 * <p>Enter at {@link dev.keelson.seeds.Seeds}. No state.
 *
 * <p>Must not know: what is tested.
 */
@NullMarked
package dev.keelson.seeds;

import org.jspecify.annotations.NullMarked;
