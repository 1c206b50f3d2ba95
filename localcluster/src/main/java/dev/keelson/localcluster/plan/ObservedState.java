package dev.keelson.localcluster.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The observed state of a local cluster.
 *
 * @param processes the names of the running processes
 * @param namespaces the nodes and the hub whose network namespaces exist
 * @param hasLink whether the machine has its interface to the hub
 * @param files the file names in the cluster's directory
 */
public record ObservedState(Set<String> processes, Set<String> namespaces, boolean hasLink, Set<String> files) {
  public static final List<String> NODES = IntStream.range(0, Layout.NODES_MAX).mapToObj(Layout::node).toList();
  public static final List<String> MEMBERS = IntStream.range(0, Layout.NODES_MAX).mapToObj(Layout::member).toList();

  List<String> nodes() {
    return NODES.stream().filter(processes::contains).toList();
  }

  /** Returns the running bare members, which are not inside a node. */
  List<String> members() {
    return MEMBERS.stream().filter(processes::contains).toList();
  }

  public boolean hasMembers() {
    return !nodes().isEmpty() || !members().isEmpty();
  }
}
