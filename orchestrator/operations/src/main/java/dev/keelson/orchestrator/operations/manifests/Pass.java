package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.apply.Applier;
import dev.keelson.orchestrator.client.apply.ServedKinds;
import java.time.InstantSource;

/** What all files share during one pass over the directory. */
record Pass(Applier applier, ServedKinds kinds, FileInventories copies, OpenFiles open, FileEvents events,
    InstantSource clock) {}
