package dev.keelson.agent.network.proxy.plan;

/**
 * The name of a service's port.
 *
 * @param port its name, empty for the only one
 * @param protocol in small letters
 */
public record PortName(String namespace, String service, String port, String protocol) {
  /** As kube-proxy writes it: {@code default/web:http}. */
  @Override
  public String toString() {
    return namespace + "/" + service + (port.isEmpty() ? "" : ":" + port);
  }
}
