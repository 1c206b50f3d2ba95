/**
 * The networking of a node. This package only groups its parts.
 *
 * <p>{@code podnetwork} connects pods, {@code proxy} implements Services, {@code balancer} announces load balancer
 * addresses, {@code policy} enforces network policies, {@code dns} serves cluster DNS, and {@code selftest} checks that
 * all of this works. They share {@code address}, {@code firewall} and {@code service}. Each part has its own workers.
 *
 * <p>Must not know: how containers are run.
 */
@NullMarked
package dev.keelson.agent.network;

import org.jspecify.annotations.NullMarked;
