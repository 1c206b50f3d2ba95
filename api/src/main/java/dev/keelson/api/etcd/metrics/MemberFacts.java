package dev.keelson.api.etcd.metrics;

/** Facts that do not change while a member runs. */
public record MemberFacts(long memberId, String serverVersion, String clusterVersion, long quotaBytes) {}
