package dev.keelson.agent.network.proxy.iptables;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rules of each chain, by the chain's name, in the two iptables tables that services need. */
public record Chains(SortedMap<String, List<String>> nat, SortedMap<String, List<String>> filter) {
  static final String SERVICES = "KUBE-SERVICES";
  static final String EXTERNAL_SERVICES = "KUBE-EXTERNAL-SERVICES";
  static final String NODE_PORTS = "KUBE-NODEPORTS";

  /** The chains in which every service may have rules. */
  static final Set<String> COMMON = Set.of(SERVICES, EXTERNAL_SERVICES, NODE_PORTS);

  public Chains {
    nat = Collections.unmodifiableSortedMap(nat);
    filter = Collections.unmodifiableSortedMap(filter);
  }

  Chains common() {
    return new Chains(common(nat), common(filter));
  }

  private static SortedMap<String, List<String>> common(SortedMap<String, List<String>> chains) {
    var common = new TreeMap<>(chains);
    common.keySet().retainAll(COMMON);
    return common;
  }

  /** Returns the chains in the format of {@code iptables-save}. */
  @Override
  public String toString() {
    return RestoreScript.table("filter", filter) + RestoreScript.table("nat", nat);
  }
}
