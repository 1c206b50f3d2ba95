/**
 * How time and memory grow with the number of keys, watchers, objects and large values: {@code ./dev bench growth}.
 *
 * <p>Start at {@link dev.keelson.bench.growth.GrowthBench}. Each part runs on the main thread and starts its own
 * member.
 *
 * <p>Must not know: how store and API server work.
 */
@NullMarked
package dev.keelson.bench.growth;

import org.jspecify.annotations.NullMarked;
