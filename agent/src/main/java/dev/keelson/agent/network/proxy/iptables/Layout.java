package dev.keelson.agent.network.proxy.iptables;

import dev.keelson.agent.network.proxy.plan.PortName;

/** The versions of kube-proxy's chain layout. */
public enum Layout {
  /** That of Kubernetes 1.20. */
  USUAL(1e10),
  /** That of Kubernetes until 1.16, which tutorials print: a port without a name has its colon all the same. */
  CLASSIC(1e5);

  private final double steps;

  Layout(double steps) {
    this.steps = steps;
  }

  /** How finely shares of endpoints are written. */
  double steps() {
    return steps;
  }

  String name(PortName port) {
    return this == CLASSIC && port.port().isEmpty() ? port + ":" : port.toString();
  }
}
