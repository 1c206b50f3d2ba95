package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the pages of {@link Manual} with the real packages, on machines with systemd and no Java. */
@Tag("install")
final class InstallIT {
  private Manual manual;
  private Site site;

  @BeforeEach
  void open() {
    Site.assumePossible();
    manual = Manual.install();
    site = Site.inNamespaces("machines");
  }

  @AfterEach
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void a_cluster_survives_upgrade_rotations_and_the_loss_of_any_and_all_servers() {
    var operations = Manual.operations();
    new ThreeServers(site, manual, operations).play();
    assertEquals(List.of(), operations.unplayed(), "blocks in docs/operate that were not played");
    assertEquals(LocalNodes.BLOCKS, manual.unplayed(), "blocks of install.md that are left for the other test");
  }

  @Test
  void the_archive_runs_three_nodes_on_one_machine() {
    new LocalNodes(site, manual).play();
    assertEquals(List.of(), manual.unplayed().stream().filter(LocalNodes.BLOCKS::contains).toList());
  }

  @Test
  void a_member_survives_upgrade_replacement_and_removal_of_the_deb_of_the_store() {
    new StorePackage(site).playDeb();
  }

  @Test
  void a_member_survives_upgrade_replacement_and_removal_of_the_archive_of_the_store() {
    new StorePackage(site).playArchive();
  }
}
