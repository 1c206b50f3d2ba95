package dev.keelson.api.etcd.metrics;

import java.util.function.Supplier;

/** What a member reports about itself, besides its counters. */
public record MemberFacts(long memberId, String serverVersion, Supplier<String> clusterVersion, long quotaBytes) {}
