/**
 * The command {@code keelson why}. It prints a server's diagnosis, and the health of members and nodes. Start at
 * {@link WhyCommand}. Runs on the main thread.
 *
 * <p>Must not know: the checks.
 */
@NullMarked
package dev.keelson.commands.why;

import org.jspecify.annotations.NullMarked;
