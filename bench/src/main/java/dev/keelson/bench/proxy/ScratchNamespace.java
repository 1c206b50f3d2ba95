package dev.keelson.bench.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.Backend;
import dev.keelson.agent.network.proxy.IptablesBackend;
import dev.keelson.agent.network.proxy.NftablesBackend;
import dev.keelson.agent.network.proxy.PlanChange;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.network.proxy.iptables.RestoreScript;
import dev.keelson.agent.network.proxy.iptables.ServiceChains;
import java.util.Collection;

/** A temporary network namespace for the proxy's rules. */
final class ScratchNamespace implements AutoCloseable {
  private final String name = "keelson-bench-" + ProcessHandle.current().pid();
  private final Tools tools = Tools.inNamespace(name);

  ScratchNamespace() throws Exception {
    Tools.HOST.run("ip", "netns", "add", name);
  }

  Backend nftables() {
    return new NftablesBackend(tools);
  }

  Backend iptables() {
    return new IptablesBackend(tools, Layout.USUAL);
  }

  /** Returns a script that rewrites all chains, as kube-proxy does. */
  static String script(PlanChange all) {
    return RestoreScript.all(ServiceChains.of(all.services().values().stream().flatMap(Collection::stream).toList(),
        all.place(), Family.IPV4, Layout.USUAL));
  }

  void restore(String script) throws Exception {
    tools.runWithInput(script, "iptables-restore", "-w", "5", "--noflush");
  }

  @Override
  public void close() throws ToolFailure {
    try {
      Tools.HOST.run("ip", "netns", "del", name);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
