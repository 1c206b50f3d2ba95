/**
 * Runs Linux programs: {@code ip}, {@code nft}, {@code conntrack}, {@code sysctl}.
 *
 * <p>Enter at {@link dev.keelson.agent.linux.tool.Tools}. No state.
 *
 * <p>Must not know: what the programs are used for.
 */
@NullMarked
package dev.keelson.agent.linux.tool;

import org.jspecify.annotations.NullMarked;
