/**
 * Profiles the members' CPU time under load, by thread and by stage.
 *
 * <p>Start at {@link dev.keelson.bench.profile.ProfileBench}. The main thread runs everything.
 *
 * <p>Must not know: how fast anything is; {@code contest} compares.
 */
@NullMarked
package dev.keelson.bench.profile;

import org.jspecify.annotations.NullMarked;
