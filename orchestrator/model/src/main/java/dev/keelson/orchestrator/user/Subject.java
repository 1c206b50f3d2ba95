package dev.keelson.orchestrator.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Reads the user's name and groups from a certificate's subject. */
public record Subject(String commonName, List<String> organizations) {
  /** The attribute that Kubernetes has registered for a user's UID. */
  private static final String UID = "1.3.6.1.4.1.57683.2";

  /** Of several common names the last counts, as in Go; the name is empty when there is none. */
  public static Subject of(X500Principal principal) {
    try {
      var names = new ArrayList<String>();
      var organizations = new ArrayList<String>();
      for (var part : new LdapName(principal.getName()).getRdns()) {
        addAll(part, "CN", names);
        addAll(part, "O", organizations);
      }
      return new Subject(names.isEmpty() ? "" : names.getLast(), organizations);
    } catch (NamingException broken) {
      throw new BadCredentials("x509: the subject cannot be read: " + broken.getMessage());
    }
  }

  /**
   * The user's UID, or an empty text.
   *
   * @throws BadCredentials if there are several
   */
  static String uid(X500Principal principal) {
    try {
      var uids = new ArrayList<String>();
      for (var part : new LdapName(principal.getName(X500Principal.RFC2253, Map.of(UID, "KUBEUID"))).getRdns()) {
        addAll(part, "KUBEUID", uids);
      }
      if (uids.size() > 1) {
        throw new BadCredentials("x509: the subject has more than one UID: " + uids);
      }
      return uids.isEmpty() ? "" : uids.getFirst();
    } catch (NamingException broken) {
      throw new BadCredentials("x509: the subject cannot be read: " + broken.getMessage());
    }
  }

  private static void addAll(Rdn part, String type, List<String> values) throws NamingException {
    var found = part.toAttributes().get(type);
    for (int i = 0; found != null && i < found.size(); i++) {
      values.add(String.valueOf(found.get(i)));
    }
  }
}
