package dev.keelson.agent.volume.job;

import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import java.io.IOException;
import java.util.function.Supplier;

/** Serves a node's volume requests, and throws a {@code Refusal} for invalid ones. Thread-safe. */
public interface VolumeService {
  /** Starts the job unless its id is known, and waits up to a second for its result. */
  JobState poll(Job job) throws InterruptedException;

  Inventory inventory() throws IOException, InterruptedException;

  /** Serves a stream until it ends. Calls {@code accept} only if the token is that of the transfer. */
  void receive(String transfer, String token, Supplier<PeerConnection> accept) throws IOException, InterruptedException;
}
