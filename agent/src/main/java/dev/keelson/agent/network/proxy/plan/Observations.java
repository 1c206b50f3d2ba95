package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this node knows about endpoints beyond their slices.
 *
 * @param unreachable pod networks whose endpoints are used only if there are no others
 * @param readyHere pods of this node that are ready although their slices may deny it; also used only if there are no
 *     others
 */
public record Observations(Set<Network> unreachable, Set<PodAddress> readyHere) {
  public static final Observations NONE = new Observations(Set.of(), Set.of());

  public Observations {
    unreachable = Set.copyOf(unreachable);
    readyHere = Set.copyOf(readyHere);
  }

  /** Returns the UIDs of the pods that have entered or left {@link #readyHere}. */
  public Set<String> podsChangedSince(Observations before) {
    return Stream.concat(readyHere.stream(), before.readyHere.stream())
        .filter(pod -> readyHere.contains(pod) != before.readyHere.contains(pod))
        .map(PodAddress::uid).collect(Collectors.toSet());
  }
}
