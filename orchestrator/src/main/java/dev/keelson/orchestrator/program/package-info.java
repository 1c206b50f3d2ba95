/**
 * The server-side commands of the {@code keelson} program: their flags, start and stop.
 *
 * <p>Start at {@link dev.keelson.orchestrator.program.ServerCommand}. This package creates and connects all the others.
 * The main thread starts the parts, and it or the shutdown hook closes them.
 *
 * <p>Must not know: how the parts work inside.
 */
@NullMarked
package dev.keelson.orchestrator.program;

import org.jspecify.annotations.NullMarked;
