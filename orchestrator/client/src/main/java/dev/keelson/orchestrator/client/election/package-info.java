/**
 * Leader election among several instances of a program, using a Lease.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.election.Election}, whose worker owns the state.
 *
 * <p>Must not know: what a leader does.
 */
@NullMarked
package dev.keelson.orchestrator.client.election;

import org.jspecify.annotations.NullMarked;
