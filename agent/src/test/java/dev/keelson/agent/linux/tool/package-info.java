/**
 * Machines for tests: network namespaces in which servers and clients of this process stand.
 *
 * <p>Start at {@link dev.keelson.agent.linux.tool.TestNetwork}. Whoever makes one closes it, and nothing is left.
 *
 * <p>Must never know: what is tested.
 */
@NullMarked
package dev.keelson.agent.linux.tool;

import org.jspecify.annotations.NullMarked;
