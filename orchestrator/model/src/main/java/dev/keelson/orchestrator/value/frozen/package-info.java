/**
 * Frozen trees: immutable, compact JSON trees in which equal parts are usually the same instance. To their readers they
 * are Jackson's nodes. A mutation throws, and {@code deepCopy} returns an ordinary tree.
 *
 * <p>Start at {@link dev.keelson.orchestrator.value.frozen.FrozenTrees}. The only state is four tables of recently
 * created parts, which all threads share. They have a fixed size and keep nothing alive.
 *
 * <p>Must not know: objects, kinds, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.value.frozen;

import org.jspecify.annotations.NullMarked;
