package dev.keelson.orchestrator.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.security.auth.x500.X500Principal;

/** Reads the user's name and groups from a certificate's subject. */
public record Subject(String commonName, List<String> organizations) {
  /** The attribute that Kubernetes has registered for a user's UID. */
  public static final String UID = "1.3.6.1.4.1.57683.2";
  private static final String UID_TYPE = "KUBEUID";

  /** Reads a subject. As in Go, the last common name wins; without any, the name is empty. */
  public static Subject of(X500Principal principal) {
    var names = values(principal, "CN");
    return new Subject(names.isEmpty() ? "" : names.getLast(), values(principal, "O"));
  }

  /**
   * The user's UID, or an empty text.
   *
   * @throws BadCredentials if there are several
   */
  static String uid(X500Principal principal) {
    var uids = values(principal, UID_TYPE);
    if (uids.size() > 1) {
      throw new BadCredentials("x509: the subject has more than one UID: " + uids);
    }
    return uids.isEmpty() ? "" : uids.getFirst();
  }

  private static List<String> values(X500Principal principal, String type) {
    try {
      var values = new ArrayList<String>();
      for (var part : new LdapName(principal.getName(X500Principal.RFC2253, Map.of(UID, UID_TYPE))).getRdns()) {
        var found = part.toAttributes().get(type);
        for (int i = 0; found != null && i < found.size(); i++) {
          values.add(String.valueOf(found.get(i)));
        }
      }
      return values;
    } catch (NamingException broken) {
      throw new BadCredentials("x509: the subject cannot be read: " + broken.getMessage());
    }
  }
}
