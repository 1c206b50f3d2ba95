package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.user.User;

/** Checks permissions for a signer of certificates: for its name, or for its whole domain. */
final class Signers {
  private static final String GROUP = "certificates.k8s.io";

  private Signers() {}

  static boolean allows(PermissionCheck permission, User user, String verb, String signer) {
    return permission.allows(user, verb, GROUP, "signers", "", signer)
        || permission.allows(user, verb, GROUP, "signers", "", domain(signer) + "/*");
  }

  private static String domain(String signer) {
    int slash = signer.indexOf('/');
    return slash < 0 ? signer : signer.substring(0, slash);
  }
}
