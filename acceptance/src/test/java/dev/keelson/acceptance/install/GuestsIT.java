package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The .deb on Debian 13 under qemu, with its own kernel, cgroup v2 and an old processor: {@code ./dev test --machines}.
 * With {@code -Dguests=2}, a second guest joins the first.
 */
@Tag("machines")
final class GuestsIT {
  private static final String ADMIN = "export KUBECONFIG=/var/lib/keelson/pki/admin.conf\n";
  private static final String PATIENT = " --timeout=25m";

  @Test
  void the_package_serves_a_page_also_after_a_reboot_and_leaves_nothing() throws IOException {
    Site.assumePossible();
    var manual = Manual.install();
    try (var site = Site.ofGuests("guests", NfsServer.PACKAGE)) {
      var guest = install(site, manual, 1);
      guest.succeeds("modprobe br_netfilter"); // reset unloads no module, and this one has kernel settings
      var installed = MachineState.of(guest);

      manual.play("Without a network", guest);
      manual.learnTokens(guest.succeeds("keelson init" + PATIENT));
      guest.succeeds(ADMIN + WebApplication.create(1));
      site.outside().untilContains(PAGE, fetchFrom("10.0.0.1"));
      var log = guest.succeeds("journalctl -o cat -u keelson-server -u keelson-agent");
      assertFalse(log.contains("AOT cache"), () -> "the caches of another processor were not used:\n" + log);

      assertOnlyRootAdministersTheStore(guest);

      site.reboot(1);
      site.outside().untilContains(PAGE, fetchFrom("10.0.0.1"));
      guest.until("healthy", "keelson status --timeout=5m >&2; echo healthy");
      if (Integer.getInteger("guests", 1) > 1) {
        joinSecond(site, manual);
      }

      var nfs = new NfsServer(guest.after(ADMIN));
      nfs.servePods();
      nfs.stopAndDeleteOnePod();

      Manual.operations().play("Reset a machine", guest);
      nfs.assertDataKept();
      guest.succeeds("ls /var/lib/keelson-backups/*.backup; rm -r /var/lib/keelson-backups"); // they outlive a reset
      installed.assertUnchangedExcept(Pattern.compile(NfsServer.TRACES).asPredicate());
      manual.play("Uninstall", guest);
      assertEquals("", guest.succeeds("find /etc /usr /var -name '*keelson*'"));
    }
  }

  private static Shell install(Site site, Manual manual, int number) {
    var guest = site.boot(number);
    manual.play("Install the package", guest);
    guest.succeeds("systemctl stop keelson-aot; cp /mnt/caches/* /usr/lib/keelson/lib");
    return guest;
  }

  /** The pod has uid 0 and the machine's namespaces, so only its cgroup tells it from the machine's root. */
  private static void assertOnlyRootAdministersTheStore(Shell guest) {
    var read = "keelson-etcdctl --dial-timeout=5m --command-timeout=5m get --keys-only /registry/namespaces/default";
    guest.succeeds(read);
    guest.refuses("permission denied", "setpriv --reuid=65534 " + read);
    guest.succeeds(ADMIN + """
        kubectl run stranger --image=busybox:1.36 --restart=Never \\
          --overrides='{"spec": {"hostNetwork": true, "hostPID": true}}' \\
          -- wget -O- --post-data={} http://127.0.0.1:2379/v3/auth/user/list""");
    guest.untilContains("403 Forbidden", ADMIN + "kubectl logs stranger");
    guest.succeeds(ADMIN + "kubectl delete pod stranger");
  }

  /** The pod stays on the first guest, so the page crosses the pod network. */
  private static void joinSecond(Site site, Manual manual) {
    var second = install(site, manual, 2);
    second.succeeds("keelson join " + manual.nodeToken() + "@https://10.0.0.1:6443" + PATIENT);
    site.outside().untilContains(PAGE, fetchFrom("10.0.0.2"));
    site.machine(1).succeeds("keelson remove m2");
    site.cutPower(2);
  }
}
