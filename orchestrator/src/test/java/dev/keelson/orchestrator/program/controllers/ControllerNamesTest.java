package dev.keelson.orchestrator.program.controllers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.controller.balancer.AddressPool;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ControllerNamesTest {
  @Test
  void names_of_kubernetes_are_taken_old_and_new() {
    assertEquals(List.of("*", "bootstrap-signer", "-node-ipam", "-node-ipam", "horizontalpodautoscaler", "-*"),
        ControllerNames.read(List.of("*", "bootstrapsigner", "-nodeipam", "-node-ipam-controller",
            "horizontal-pod-autoscaler-controller", "-*")));
    assertEquals(List.of("persistentvolume-attach-detach"), ControllerNames.read(List.of("attachdetach")));
  }

  @Test
  void a_name_that_nobody_knows_stops_no_start() {
    assertEquals(List.of("*", "-jobs", ""), ControllerNames.read(List.of("*", "-jobs", "")));
  }

  @Test
  void each_controller_can_be_named(@TempDir Path directory) throws IOException {
    var clock = InstantSource.system();
    var keys = new PkiDirectory(TokenKeyFiles.in(directory), new Issuer(clock, new SecureRandom()), clock)
        .ensure(KeyFlags.NONE, ServingNames.ofApiServer("localhost", List.of()));
    var roster = new ControllerRoster(new ControllerSettings(List.of("*"), Optional.of("10.244.0.0/16"), "",
        Optional.of(AddressPool.parse(List.of("10.9.0.0/30"))), ClusterNetwork.DEFAULT,
        ControllerKeys.of(() -> keys), true));
    var names = roster.enabled().stream().map(ControllerRoster.Entry::name).toList();
    assertEquals(names, ControllerNames.read(names));
  }
}
