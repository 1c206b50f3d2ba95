package dev.keelson.orchestrator.storage.local;

import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.orchestrator.client.election.ServerHealth;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Reports lost servers to leader elections, based on the state of their members in the store. Only the store's leader
 * reports a loss: it is in contact with a majority, so two servers that merely cannot reach each other do not take
 * Leases from each other. Thread-safe.
 */
public final class StoreServers implements ServerHealth {
  private final LocalMembers members;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Map<String, State> lost = Map.of();
  private volatile List<Long> successors = List.of();

  private StoreServers(LocalMembers members) {
    this.members = members;
  }

  public static StoreServers of(LocalMembers members) {
    var servers = new StoreServers(members);
    members.onLost(servers::update);
    return servers;
  }

  private void update(Map<Long, Boolean> downById) {
    lost = downById.entrySet().stream().collect(Collectors.toUnmodifiableMap(
        each -> Long.toHexString(each.getKey()), each -> each.getValue() ? State.DOWN : State.HUNG));
    listeners.forEach(Runnable::run);
  }

  /** This server leaves its Leases to others while one of these members is connected. An empty list ends that. */
  public void yieldLeasesTo(List<Long> memberIds) {
    successors = List.copyOf(memberIds);
    listeners.forEach(Runnable::run);
  }

  @Override
  public String self() {
    return Long.toHexString(members.selfId());
  }

  @Override
  public boolean isAlone() {
    return LocalStore.await(members.listLocally()).size() == 1;
  }

  @Override
  public boolean leadsStore() {
    return members.leads();
  }

  @Override
  public boolean isLeaving() {
    return members.isLeaving() || successors.stream().anyMatch(members::isConnected);
  }

  @Override
  public State stateOf(String server) {
    return lost.getOrDefault(server, State.NOT_LOST);
  }

  @Override
  public Runnable listen(Runnable changed) {
    listeners.add(changed);
    return () -> listeners.remove(changed);
  }
}
