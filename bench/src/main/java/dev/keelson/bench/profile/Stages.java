package dev.keelson.bench.profile;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Assigns a stack sample to a stage, by the innermost frame with a known package prefix. */
final class Stages {
  static final String OTHER = "other";

  /** The stages by package prefix. The first match wins. */
  private static final Map<String, String> BY_PREFIX = new LinkedHashMap<>();

  /** Packages that many stages use. Their time counts for the caller. */
  private static final Pattern SHARED =
      Pattern.compile("dev\\.keelson\\.orchestrator\\.(object|pod|schema|selector|value)\\.");

  static {
    BY_PREFIX.put("org.rocksdb.", "RocksDB: foreground calls");
    BY_PREFIX.put("dev.keelson.store.", "store: applying commands, reading");
    BY_PREFIX.put("dev.keelson.orchestrator.cache.", "Kubernetes API: watch cache");
    BY_PREFIX.put("dev.keelson.orchestrator.codec.", "Kubernetes API: decoding, encoding");
    BY_PREFIX.put("dev.keelson.orchestrator.apply.", "Kubernetes API: managed fields");
    BY_PREFIX.put("dev.keelson.orchestrator.client.", "API clients: informers, requests");
    BY_PREFIX.put("dev.keelson.orchestrator.controller.", "controllers");
    BY_PREFIX.put("dev.keelson.orchestrator.scheduler.", "scheduler");
    BY_PREFIX.put("dev.keelson.orchestrator.", "Kubernetes API: other");
    BY_PREFIX.put("io.netty.handler.ssl.", "TLS");
    BY_PREFIX.put("dev.keelson.serving.grpc.", "gRPC");
    BY_PREFIX.put("io.netty.handler.codec.http2.", "HTTP");
    BY_PREFIX.put("dev.keelson.serving.", "HTTP");
    BY_PREFIX.put("dev.keelson.api.", "etcd's services");
    BY_PREFIX.put("org.apache.ratis.server.raftlog.", "Raft log: write and fsync");
    BY_PREFIX.put("dev.keelson.raft.", "replication");
    BY_PREFIX.put("org.apache.ratis.", "replication");
    BY_PREFIX.put("io.netty.", "Netty: sockets, buffers");
  }

  private Stages() {}

  /** Takes the class of each frame, innermost first. */
  static String of(List<String> classes) {
    for (var name : classes) {
      if (SHARED.matcher(name).lookingAt()) {
        continue;
      }
      for (var stage : BY_PREFIX.entrySet()) {
        if (name.startsWith(stage.getKey())) {
          return stage.getValue();
        }
      }
    }
    return OTHER;
  }
}
