package dev.keelson.api.etcd.browse;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The authenticated sender of a request.
 *
 * @param name for the list of watchers
 * @param etcdUser whose permissions apply while etcd's authentication is enabled
 * @param certificates those that may name a user of the v2 API; without one, the role guest applies there
 */
public record Visitor(String name, String etcdUser, List<X509Certificate> certificates) {}
