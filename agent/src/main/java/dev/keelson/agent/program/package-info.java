/**
 * The subcommands of {@code keelson} that concern nodes.
 *
 * <p>Start at {@link dev.keelson.agent.program.AgentCommand} and {@link dev.keelson.agent.program.HollowCommand}. This
 * package creates and connects the parts of all other packages: {@code NodeAgent} does so on the thread "start", and a
 * shutdown hook closes them.
 *
 * <p>Must not know: how the parts work inside.
 */
@NullMarked
package dev.keelson.agent.program;

import org.jspecify.annotations.NullMarked;
