package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replica;
import java.util.Optional;

/**
 * What a node has of one replicated volume.
 *
 * @param device empty unless this boot has set up a DRBD device for the volume
 */
public record LocalCopy(Stored stored, Optional<Device> device) {
  /**
   * The volume's directory.
   *
   * @param endpoint {@link Replica.Endpoint#NONE} if the directory is not a copy, for example after a restore
   * @param wasAttached whether it may have data, or is known to a peer
   * @param writesAlone whether it may have acknowledged writes that the other copy lacks. Only then does DRBD's
   *     fence-peer handler let the device work without its peer.
   */
  public record Stored(boolean exists, Replica.Endpoint endpoint, long bytes, boolean wasAttached,
      boolean writesAlone) {
    public static final Stored ABSENT = new Stored(false, Replica.Endpoint.NONE, 0, false, false);
  }

  /** The DRBD device, with the endpoints that it was last configured for. */
  public record Device(Replica.Endpoint own, Replica.Endpoint peer, DrbdState state, boolean isMounted) {}
}
