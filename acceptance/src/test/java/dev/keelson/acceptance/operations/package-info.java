/**
 * Tests of what operators encounter: a start that must fail, a stop, a full disk, a member that was away too long.
 *
 * <p>Start at any of the tests; each has its own cluster. Must not know: the content of a data directory, except the
 * one line that names its format.
 */
@NullMarked
package dev.keelson.acceptance.operations;

import org.jspecify.annotations.NullMarked;
