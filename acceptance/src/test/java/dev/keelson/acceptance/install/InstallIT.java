package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plays docs/install.md with the real packages, on machines in namespaces that have systemd and no Java. */
final class InstallIT {
  private Manual manual;
  private Site site;

  @BeforeEach
  void open() {
    Site.assumePossible();
    manual = new Manual();
    site = Site.inNamespaces("machines");
  }

  @AfterEach
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void the_package_gives_three_servers_of_which_any_may_die() {
    new ThreeServers(site, manual).play();
    assertEquals(LocalNodes.BLOCKS, manual.unplayed(), "blocks of install.md that are left for the other test");
  }

  @Test
  void the_archive_runs_three_nodes_on_one_machine() {
    new LocalNodes(site, manual).play();
    assertEquals(List.of(), manual.unplayed().stream().filter(LocalNodes.BLOCKS::contains).toList());
  }
}
