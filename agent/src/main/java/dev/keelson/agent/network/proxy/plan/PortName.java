package dev.keelson.agent.network.proxy.plan;

/**
 * The name of a service's port.
 *
 * @param port the port's name, which may be empty for a service's only port
 * @param protocol the protocol in lower case
 */
public record PortName(String namespace, String service, String port, String protocol) {
  /** Returns kube-proxy's form: {@code default/web:http}. */
  @Override
  public String toString() {
    return namespace + "/" + service + (port.isEmpty() ? "" : ":" + port);
  }
}
