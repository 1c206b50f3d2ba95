package dev.keelson.raft;

import dev.keelson.base.meter.Histogram;

/**
 * Traffic between this member and another one since the start, without checkpoints.
 *
 * @param sendFailures requests of this member that the other one did not answer
 * @param roundTrips how long the other member took to respond to a ping
 */
public record PeerStats(long sentBytes, long receivedBytes, long sendFailures, Histogram roundTrips) {}
