/**
 * The subcommands of {@code keelson crictl}, with the flags and output formats of crictl. They only read.
 *
 * <p>Each one extends {@link dev.keelson.agent.program.crictl.RuntimeCommand}, opens its own connection, and runs on
 * the main thread.
 *
 * <p>Must not know: the API server, and the state of the agent.
 */
@NullMarked
package dev.keelson.agent.program.crictl;

import org.jspecify.annotations.NullMarked;
