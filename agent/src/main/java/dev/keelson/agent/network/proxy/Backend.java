package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.List;
import java.util.Map;

/** Applies plans to the kernel. Called by one thread. */
public interface Backend {
  /** Writes what has changed; everything at first, after a failure, and when the node is elsewhere. */
  void apply(PlanChange change) throws ToolFailure, InterruptedException;

  /** Throws if the kernel would refuse the rules of these services. Changes nothing. */
  void check(NodeLocation place, Map<ObjectKey, List<PortPlan>> services) throws ToolFailure, InterruptedException;

  /** Writes all rules again, in case somebody else has changed them. */
  void rewrite() throws ToolFailure, InterruptedException;

  /** Whether no other program has deleted the rules. At rest it starts no program. */
  boolean isIntact() throws InterruptedException;

  /** Takes away what there is of it, if anything: packets are led otherwise now. */
  void remove() throws InterruptedException;
}
