/**
 * {@code keelson reset}: stops Keelson on this machine and deletes its configuration and data.
 *
 * <p>Start at {@link dev.keelson.setup.reset.Reset}. Everything runs on the command's thread. Must not know: which
 * devices, rules and mounts a node creates; the agent module removes those.
 */
@NullMarked
package dev.keelson.setup.reset;

import org.jspecify.annotations.NullMarked;
