/**
 * How time and memory grow with the number of keys, watchers, objects and large values: {@code ./dev bench growth}.
 *
 * <p>Enter at {@link dev.keelson.bench.growth.GrowthBench}. Each part starts its own member and stops it.
 *
 * <p>Must not know: how store and API server work.
 */
@NullMarked
package dev.keelson.bench.growth;

import org.jspecify.annotations.NullMarked;
