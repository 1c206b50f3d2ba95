package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.List;
import java.util.Map;

/** Writes the plans of services to the kernel. Only the worker of {@link ServiceProxy} calls it. */
public interface Backend {
  /** Writes the changed services, or all of them unless {@link PlanChange#restIsWritten}. */
  void apply(PlanChange change) throws ToolFailure, InterruptedException;

  /** Throws if the kernel would refuse the rules of these services. Changes nothing. */
  void check(NodeLocation location, Map<ObjectKey, List<PortPlan>> services) throws ToolFailure, InterruptedException;

  /** Writes all rules again, in case somebody else has changed them. */
  void rewrite() throws ToolFailure, InterruptedException;

  /** Whether no other program has deleted the rules. At rest it starts no program. */
  boolean isIntact() throws InterruptedException;

  /** Removes this backend's rules, if there are any, because another backend or proxy is now in use. */
  void remove() throws InterruptedException;
}
