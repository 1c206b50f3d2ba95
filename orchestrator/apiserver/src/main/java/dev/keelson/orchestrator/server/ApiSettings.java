package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.admission.plugin.PluginFlags;
import dev.keelson.orchestrator.audit.trail.AuditSettings;
import dev.keelson.orchestrator.flow.FlowSettings;
import dev.keelson.orchestrator.history.HistorySettings;
import dev.keelson.orchestrator.relay.AddressPolicy;
import dev.keelson.orchestrator.relay.NodeTrust;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Settings of an API server.
 *
 * @param address where the API is served
 * @param advertised host and port by which members of the cluster reach this server
 * @param serviceRange addresses of services, as a CIDR
 * @param nodePortRange ports of services on nodes, as FROM-TO
 * @param runtime which built-in resources are served
 * @param nodes how this server and the nodes' agents authenticate each other
 * @param addressPolicy the addresses to which requests may be proxied; this server's own is denied anyway
 * @param reservesDnsAddress whether the Service kube-dns is created for the agents' DNS servers
 * @param flags what {@code /flagz} shows
 */
public record ApiSettings(
    InetSocketAddress address,
    String advertised,
    String serviceRange,
    String nodePortRange,
    PluginFlags admission,
    AccessSettings access,
    Restrictions restrictions,
    RuntimeConfig runtime,
    FlowSettings flow,
    NodeTrust nodes,
    AddressPolicy addressPolicy,
    AuditSettings audit,
    HistorySettings history,
    boolean reservesDnsAddress,
    Supplier<Map<String, String>> flags) {}
