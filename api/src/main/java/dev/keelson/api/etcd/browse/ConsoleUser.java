package dev.keelson.api.etcd.browse;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The authenticated sender of a request.
 *
 * @param name the name shown in the list of watchers
 * @param etcdUser the user whose permissions apply while etcd's authentication is enabled
 * @param certificates client certificates that may identify a v2 user; without one, the v2 role guest applies
 */
public record ConsoleUser(String name, String etcdUser, List<X509Certificate> certificates) {}
