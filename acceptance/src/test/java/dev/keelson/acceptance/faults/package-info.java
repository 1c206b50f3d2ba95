/**
 * Three members under load, with random faults of their processes, networks and disks.
 *
 * <p>Start at {@code FaultsIT}. A {@code Plan} is generated from a seed, which every failure prints. {@code Nemesis}
 * executes it on members that have their own network and disk, and the histories are checked after the last fault, when
 * all members are running again.
 *
 * <p>Must not know: which server it tests.
 */
@NullMarked
package dev.keelson.acceptance.faults;

import org.jspecify.annotations.NullMarked;
