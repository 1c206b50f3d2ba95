package dev.keelson.api.etcd.metrics;

import java.util.function.Supplier;

/** The ID, versions and quota that a member reports as metrics. */
public record MemberFacts(long memberId, String serverVersion, Supplier<String> clusterVersion, long quotaBytes) {}
