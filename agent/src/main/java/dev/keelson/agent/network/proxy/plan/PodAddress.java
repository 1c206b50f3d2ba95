package dev.keelson.agent.network.proxy.plan;

/** One address of a pod. The UID is needed because addresses are reused, and shared on the host's network. */
public record PodAddress(String uid, String address) {}
