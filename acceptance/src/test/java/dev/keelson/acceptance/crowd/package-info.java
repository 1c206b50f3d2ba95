/**
 * Tests with many or demanding clients: one member must stay within its memory, and others must still get responses.
 *
 * <p>Start at {@code CrowdIT}. Each load exists twice: small in every run, and with the limits of docs/store/limits.md
 * behind the tag {@code soak}.
 *
 * <p>Must not know: how a member limits its memory.
 */
@NullMarked
package dev.keelson.acceptance.crowd;

import org.jspecify.annotations.NullMarked;
