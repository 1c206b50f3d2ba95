package dev.keelson.bench.measure;

/** The result of one workload on one program in one round. */
public record Measured(String peer, int round, String workload, Outcome outcome) {}
