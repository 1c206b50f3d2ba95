package dev.keelson.serving.http.connection;

import java.time.Duration;

/** An event that tells a connection's pipeline to shut down: finish current requests and accept no new ones. */
public record Drain(Duration grace) {}
