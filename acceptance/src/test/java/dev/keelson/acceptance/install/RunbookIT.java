package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays every {@code sh} block of docs/store with the package keelson-etcd, on machines with systemd and no Java. */
@Tag("install")
final class RunbookIT {
  private static final String COLOUR = "keelson-etcdctl get colour --print-value-only";
  private static final String REVISION = "keelson-etcdctl get colour -w fields | sed -n 's/\"Revision\" : //p'";
  private static final String SERIAL = """
      { openssl s_client -connect $IP:2379 -cert $ETCDCTL_CERT -key $ETCDCTL_KEY </dev/null || true; } |
        openssl x509 -noout -serial""";

  /** Debian's etcd listens on localhost, without TLS. */
  private static final String DEBIANS = "env -i /usr/bin/etcdctl --dial-timeout=60s --command-timeout=60s ";

  private Site site;
  private Runbook book;

  @BeforeEach
  void open() {
    Site.assumePossible();
    site = Site.inNamespaces("runbook");
    book = new Runbook(site);
  }

  @AfterEach
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void every_step_does_what_it_says() {
    book.createCa();
    tryOneMember();
    startThreeMembers();
    replaceAMember();
    growAndMove();
    recoverFromALostMajority();
    restore();
    renewACertificate();
    migrate();
    assertEquals(List.of(), book.unplayed(), "blocks in docs/store that were not played");
  }

  private void tryOneMember() {
    book.install(1);
    var printed = book.playInNewShell(1, "First steps");
    for (var phrase : List.of("SUCCESS", "\"value\":\"Z3JleQ==\"", "\"action\":\"set\"")) {
      assertTrue(printed.contains(phrase), printed);
    }
    book.issueCertificate(1);
    book.playOn(1, "Serve clients with TLS");
    assertEquals("grey\n", book.run(1, "keelson-etcdctl get /colour/sky --print-value-only"));
    book.playOn(1, "Delete a member's data");
  }

  private void startThreeMembers() {
    List.of(2, 3).forEach(book::install);
    List.of(1, 2, 3).forEach(book::prepare);
    book.play("Start three members");
    book.play("Start three members 2");
    assertMembers(3);
    assertEquals("", book.run(1, "keelson-etcdctl get /colour/sky"));
    book.run(2, """
        for port in 2379 2380; do
          if curl -fsS --cacert $ETCDCTL_CACERT https://10.0.0.1:$port/version; then exit 1; fi
        done
        curl -fsS --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY https://10.0.0.1:2379/version""");
    book.run(1, "keelson-etcdctl put colour blue");
    book.play("Back up");
    book.run(1, "keelson-etcdctl put colour green");
  }

  private void replaceAMember() {
    site.cutPower(3);
    book.install(3);
    book.prepare(3);
    book.play("Replace a member");
    assertMembers(2);
    book.playOn(3, "Add a member");
    assertTrue(book.playOn(3, "Add a member 2").contains("colour"));
    assertMembers(3);
    assertColour(3, "green");
  }

  private void growAndMove() {
    for (int number : List.of(4, 5)) {
      book.install(number);
      book.prepare(number);
      book.playOn(number, "Add a member");
    }
    assertMembers(5);
    assertColour(5, "green");

    book.install(Runbook.MOVED);
    book.prepare(Runbook.MOVED);
    book.play("Move a member");
    book.playOn(Runbook.MOVED, "Move a member 2");
    assertColour(Runbook.MOVED, "green");
    assertMembers(5);
  }

  /** m2 returns with its data. m3's first machine still runs, and has the data from before the move. */
  private void recoverFromALostMajority() {
    List.of(2, 4, 5, Runbook.MOVED).forEach(site::cutPower);
    var upgraded = book.run(1, "dpkg --install /mnt/keelson-etcd_*.deb 2>&1");
    assertTrue(upgraded.contains("keelson-etcd is not ready after its restart"), upgraded);
    book.play("Recover from a lost majority");
    assertMembers(1);
    site.boot(2);
    for (int number : List.of(2, 3)) {
      book.playOn(number, "Delete a member's data");
      book.playOn(number, "Add a member");
      assertColour(number, "green");
    }
    book.run(1, "systemctl restart keelson-etcd");
    assertMembers(3);
  }

  private void restore() {
    book.run(1, "mkdir /var/lib/keelson-etcd/default/pki; echo key >/var/lib/keelson-etcd/default/pki/ca.key");
    long seen = Long.parseLong(book.run(1, REVISION).strip());
    List.of("Restore a cluster", "Restore a cluster 2", "Restore a cluster 3").forEach(book::play);
    List.of(1, 2, 3).forEach(number -> assertColour(number, "blue"));
    assertEquals("key\n", book.run(1, "cat /var/lib/keelson-etcd/default/pki/ca.key"));
    assertTrue(Long.parseLong(book.run(1, REVISION).strip()) > seen);
    var old = book.run(1, "keelson-etcdctl get colour --rev=" + seen + " 2>&1 || true");
    assertTrue(old.contains("compacted"), old);
    assertMembers(3);
  }

  private void renewACertificate() {
    var first = book.run(1, SERIAL);
    book.issueCertificate(1);
    book.playOn(1, "Renew certificates");
    assertColour(1, "blue");
    assertNotEquals(first, book.run(1, SERIAL));
  }

  /** The machines have Debian's etcd, but none of the units and data of this one. */
  private void migrate() {
    List.of(2, 3).forEach(site::cutPower);
    site.locally("cp /lib/systemd/system/etcd.service '%s'".formatted(site.share()));
    book.run(1, """
        systemctl stop keelson-etcd
        cp /mnt/etcd.service /usr/lib/systemd/system
        install -d -o etcd -g etcd /var/lib/etcd
        systemctl daemon-reload
        systemctl enable --now etcd
        """ + DEBIANS + "put colour red");
    book.prepare(1);
    book.play("Migrate from etcd 3.4 or 3.5, and back");
    assertColour(1, "red");
    book.run(1, "keelson-etcdctl put colour yellow");
    book.play("Migrate from etcd 3.4 or 3.5, and back 2");
    assertEquals("yellow\n", book.run(1, DEBIANS + "get colour --print-value-only"));
  }

  private void assertColour(int number, String colour) {
    assertEquals(colour + "\n", book.run(number, "ETCDCTL_ENDPOINTS=https://$IP:2379 " + COLOUR));
  }

  private void assertMembers(int count) {
    book.until(1, Integer.toString(count), "keelson-etcdctl member list | grep -c ' started, '");
  }
}
