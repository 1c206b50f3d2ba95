/** Upgrades from the released commits, and restarts of one server after the other. */
@NullMarked
package dev.keelson.acceptance.compatibility;

import org.jspecify.annotations.NullMarked;
