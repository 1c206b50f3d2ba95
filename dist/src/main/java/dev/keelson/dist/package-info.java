/**
 * The {@code keelson} program: the commands of all modules under one name.
 *
 * <p>Start at {@link dev.keelson.dist.Main}. Runs on the main thread.
 *
 * <p>Must not know: how a command works.
 */
@NullMarked
package dev.keelson.dist;

import org.jspecify.annotations.NullMarked;
