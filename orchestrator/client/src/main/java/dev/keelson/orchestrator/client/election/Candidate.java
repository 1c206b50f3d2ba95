package dev.keelson.orchestrator.client.election;

import dev.keelson.orchestrator.object.ObjectKey;

/**
 * One participant of an election.
 *
 * @param lease the key of the Lease
 * @param identity unique among the candidates
 */
public record Candidate(ObjectKey lease, String identity, ElectionTimes times, Takeover takeover) {}
