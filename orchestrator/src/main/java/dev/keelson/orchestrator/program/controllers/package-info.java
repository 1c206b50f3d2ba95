/**
 * Which controllers a program runs, with which flags, keys and accounts.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.controllers.Controllers}. No state but what runs while this
 * program leads.
 *
 * <p>Must not know: the commands that use it, or how a controller works inside.
 */
@NullMarked
package dev.keelson.orchestrator.program.controllers;

import org.jspecify.annotations.NullMarked;
