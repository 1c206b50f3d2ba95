/**
 * Gets the reason of every skipped test into Maven's reports. JUnit applies
 * {@link dev.keelson.acceptance.skips.ReportedSkips} to all tests of this module.
 */
@NullMarked
package dev.keelson.acceptance.skips;

import org.jspecify.annotations.NullMarked;
