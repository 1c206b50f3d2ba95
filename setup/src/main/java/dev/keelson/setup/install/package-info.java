/**
 * {@code keelson init}, {@code join}, {@code rejoin} and {@code restore}; {@code check} runs only their checks.
 * {@link dev.keelson.setup.install.Installer} has the steps. They keep no record of their progress: each run compares
 * the machine with what it should be. Everything runs on the command's thread.
 *
 * <p>Must not know: how a server joins the store, and how an agent gets its certificate. The programs do that.
 */
@NullMarked
package dev.keelson.setup.install;

import org.jspecify.annotations.NullMarked;
