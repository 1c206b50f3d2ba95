/**
 * Selects and starts the controllers of a program, with their flags, keys and service accounts.
 *
 * <p>Start at {@link dev.keelson.orchestrator.program.controllers.Controllers}. The leader election's thread starts and
 * stops them, and each controller runs on its own workers.
 *
 * <p>Must not know: the commands that use it, or how a controller works inside.
 */
@NullMarked
package dev.keelson.orchestrator.program.controllers;

import org.jspecify.annotations.NullMarked;
