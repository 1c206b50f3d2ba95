package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The package keelson-etcd on one machine: a member keeps its data and settings while the packages change. */
final class StorePackage {
  private static final String SETTINGS = "/etc/default/keelson-etcd";
  private static final String MAIN_PID = "systemctl show -P MainPID keelson-etcd";
  private static final String STORE_DEB = "/mnt/keelson-etcd_*.deb";
  private static final String FULL_DEB = "/mnt/keelson_*.deb";

  private final Shell machine;

  StorePackage(Site site) {
    site.shareStorePackages();
    machine = site.boot(1).after("export KEELSON_AOT=off ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s");
  }

  void playDeb() {
    machine.succeeds("dpkg --install " + STORE_DEB);
    startMember();
    explainDataOfRoot();
    train();
    assertRestartsDuring("dpkg --install " + STORE_DEB + "; systemctl is-active keelson-etcd");

    assertRestartsDuring("dpkg --install " + FULL_DEB + "; keelson --version");
    assertUndisturbedBy("dpkg --purge keelson-etcd");
    assertUndisturbedBy("if dpkg --install " + STORE_DEB + "; then exit 1; fi; keelson --version");
    assertRestartsDuring("apt install -y " + STORE_DEB + "; test ! -e /usr/lib/keelson/bin/keelson");
    assertUndisturbedBy("dpkg --purge keelson");

    machine.succeeds("dpkg --remove keelson-etcd");
    assertStoppedWithItsData("/usr");
    assertRestartsDuring("dpkg --install " + STORE_DEB);
    machine.succeeds("dpkg --purge keelson-etcd; test ! -e " + SETTINGS);
    assertStoppedWithItsData("/usr");
    assertDisabled();
  }

  void playArchive() {
    machine.succeeds("tar xzf /mnt/keelson-etcd_*.tar.gz; tar xzf /mnt/keelson_*.tar.gz");
    var installed = machine.run("keelson-etcd_*/install.sh");
    assertEquals("0 ", installed.exit() + " " + installed.err(), installed::toString);
    assertEquals("", machine.succeeds("find /usr/local/bin /usr/local/share -name 'keelson*' -xtype l"));
    startMember();
    assertRestartsDuring("keelson-etcd_*/install.sh; systemctl is-active keelson-etcd");

    assertRestartsDuring("keelson_*/install.sh; keelson --version");
    machine.refuses("has the full package", "keelson-etcd_*/install.sh");
    assertRestartsDuring("""
        /usr/local/lib/keelson/install.sh --uninstall
        keelson-etcd_*/install.sh
        systemctl enable --now keelson-etcd""");

    machine.succeeds("dpkg --force-confold --install " + STORE_DEB);
    var removed = machine.succeeds("/usr/local/lib/keelson/install.sh --uninstall");
    assertTrue(removed.contains("The .deb is still installed"), removed);
    assertStoppedWithItsData("/usr/local");
    assertDisabled();
    assertRestartsDuring("systemctl enable --now keelson-etcd");
  }

  private void startMember() {
    machine.succeeds("""
        echo ETCD_NAME=kept >>%s
        systemctl enable --now keelson-etcd
        keelson-etcdctl put sky blue""".formatted(SETTINGS));
    assertEquals("keelson-etcd\n", machine.succeeds("stat -c %U /proc/$(" + MAIN_PID + ")"));
  }

  private void explainDataOfRoot() {
    var remedy = "chown -R keelson-etcd: /var/lib/keelson-etcd/default";
    machine.succeeds("""
        systemctl stop keelson-etcd
        chown -R root: /var/lib/keelson-etcd/default
        systemctl start --no-block keelson-etcd""");
    machine.untilContains(remedy, "journalctl -u keelson-etcd");
    machine.succeeds(remedy + "; systemctl restart keelson-etcd");
    assertIntact();
  }

  /** The second run must find the caches current, although there are none for Kubernetes. */
  private void train() {
    assertEquals("etcd.aot\netcdctl-keys.aot\netcdctl.aot\n", machine.succeeds("""
        cd /usr/lib/keelson/lib
        ./train.sh >&2
        touch /root/trained
        ./train.sh --if-needed >&2
        find . -name '*.aot' ! -newer /root/trained -printf '%P\\n' | sort"""));
  }

  private void assertRestartsDuring(String script) {
    var before = machine.succeeds(MAIN_PID).strip();
    machine.succeeds(script);
    machine.until("active", "test $(" + MAIN_PID + ") != " + before + "; systemctl is-active keelson-etcd");
    assertIntact();
  }

  private void assertUndisturbedBy(String script) {
    var before = machine.succeeds(MAIN_PID);
    machine.succeeds(script);
    assertEquals(before, machine.succeeds(MAIN_PID));
    assertIntact();
  }

  private void assertIntact() {
    assertEquals("blue\nETCD_NAME=kept\nenabled\n", machine.succeeds("""
        keelson-etcdctl get sky --print-value-only
        grep ^ETCD_NAME %s
        systemctl is-enabled keelson-etcd""".formatted(SETTINGS)));
  }

  private void assertStoppedWithItsData(String prefix) {
    assertNotEquals(0, machine.run("systemctl is-active keelson-etcd").exit());
    assertEquals("keelson-etcd\n", machine.succeeds("""
        test ! -e %s/lib/keelson
        stat -c %%U /var/lib/keelson-etcd/default/member""".formatted(prefix)));
  }

  private void assertDisabled() {
    assertEquals("", machine.succeeds("find /etc/systemd/system -name keelson-etcd.service"));
  }
}
