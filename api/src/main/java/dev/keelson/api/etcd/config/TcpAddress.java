package dev.keelson.api.etcd.config;

import java.net.InetSocketAddress;

/** A TCP address to listen on, whether it uses TLS, and its original URL for the log. */
public record TcpAddress(InetSocketAddress address, boolean secure, String url) {}
