/**
 * Runs Linux programs: {@code ip}, {@code nft}, {@code conntrack}, {@code sysctl}.
 *
 * <p>Start at {@link dev.keelson.agent.linux.tool.Tools}. It is immutable, and blocks the caller's thread.
 *
 * <p>Must not know: what the programs are used for.
 */
@NullMarked
package dev.keelson.agent.linux.tool;

import org.jspecify.annotations.NullMarked;
