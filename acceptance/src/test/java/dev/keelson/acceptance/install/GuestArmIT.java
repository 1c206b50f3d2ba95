package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The arm64 .deb on Debian 13 under qemu, with the processor and the page size of a Raspberry Pi 5. */
@Tag("machines")
final class GuestArmIT {
  @Test
  void the_package_serves_a_page() {
    Site.assumePossible();
    try (var site = Site.ofArmGuests("arm-guests")) {
      var guest = site.boot(1).after("export KUBECONFIG=/var/lib/keelson/pki/admin.conf");
      assertEquals("aarch64\n16384\n", guest.succeeds("uname -m; getconf PAGESIZE"));
      guest.succeeds("KEELSON_AOT=off apt install -y /mnt/keelson_*_arm64.deb");
      guest.succeeds("mkdir -p /var/lib/keelson-agent/images; keelson images save nginx:1.27 $_/images.tar");
      guest.succeeds("keelson init --timeout=55m");
      guest.succeeds(WebApplication.create(1));
      site.outside().untilContains(WebApplication.PAGE, WebApplication.fetchFrom("10.0.0.1"));
      guest.until("node/m1", "kubectl get nodes -o name -l kubernetes.io/arch=arm64");
      guest.until("aarch64", "kubectl exec deployment/web -- uname -m");
    }
  }
}
