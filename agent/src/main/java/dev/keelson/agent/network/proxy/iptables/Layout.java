package dev.keelson.agent.network.proxy.iptables;

import dev.keelson.agent.network.proxy.plan.PortName;

/** The versions of kube-proxy's chain layout. */
public enum Layout {
  /** The layout of Kubernetes 1.20. */
  USUAL(1e10),
  /** The layout up to Kubernetes 1.16, which tutorials show. The name of an unnamed port ends with a colon. */
  CLASSIC(1e5);

  private final double steps;

  Layout(double steps) {
    this.steps = steps;
  }

  /** Returns the resolution of endpoint probabilities: 1e5 means five decimal places. */
  double steps() {
    return steps;
  }

  String name(PortName port) {
    return this == CLASSIC && port.port().isEmpty() ? port + ":" : port.toString();
  }
}
