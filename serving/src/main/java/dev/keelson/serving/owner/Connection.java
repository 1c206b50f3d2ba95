package dev.keelson.serving.owner;

import java.net.InetSocketAddress;

/** The two ends of a TCP connection. */
public record Connection(InetSocketAddress client, InetSocketAddress server) {}
