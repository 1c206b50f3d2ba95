package dev.keelson.orchestrator.custom.validation;

import dev.keelson.gotext.GoDuration;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.value.Url;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.regex.Pattern;

/** Checks named formats of strings (kube-openapi's strfmt). As there, unknown formats accept everything. */
final class Formats {
  private static final Pattern UUID =
      Pattern.compile("(?i)[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}");
  private static final Pattern MAC = Pattern.compile("(?i)[0-9a-f]{2}([:-][0-9a-f]{2}){5,7}");
  private static final Pattern HOSTNAME =
      Pattern.compile("(?i)(?=.{1,255}$)[0-9a-z]([0-9a-z-]{0,61}[0-9a-z])?(\\.[0-9a-z]([0-9a-z-]{0,61}[0-9a-z])?)*");
  private static final Pattern EMAIL = Pattern.compile("[^@\\s<>]+@[^@\\s<>]+");

  private Formats() {}

  /** Kubernetes added these in 1.34, and checks them once no server of the cluster can be older. */
  static boolean isName(String format, Release release) {
    return release.atLeast(Release.V1_35) && (format.equals("k8s-short-name") || format.equals("k8s-long-name"));
  }

  static boolean accepts(String format, String text, Release release) {
    if (isName(format, release)) {
      return (format.equals("k8s-short-name") ? Names.label(text) : Names.subdomain(text)).isEmpty();
    }
    return switch (format) {
      case "date-time", "datetime" -> isTime(text);
      case "date" -> isDate(text);
      case "duration" -> GoDuration.find(text).isPresent();
      case "uuid", "uuid3", "uuid4", "uuid5" -> UUID.matcher(text).matches();
      case "ipv4" -> IpSyntax.address(text).isEmpty() && !IpSyntax.isV6(text);
      case "ipv6" -> IpSyntax.address(text).isEmpty() && IpSyntax.isV6(text);
      case "cidr" -> IpSyntax.network(text).isEmpty();
      case "mac" -> MAC.matcher(text).matches();
      case "hostname" -> HOSTNAME.matcher(text).matches();
      case "email" -> EMAIL.matcher(text).matches();
      case "uri" -> Url.problems(text).isEmpty();
      case "byte" -> isBase64(text);
      default -> true;
    };
  }

  private static boolean isTime(String text) {
    try {
      Times.parse(text);
      return true;
    } catch (InvalidValue _) {
      return false;
    }
  }

  private static boolean isDate(String text) {
    try {
      LocalDate.parse(text);
      return true;
    } catch (DateTimeParseException _) {
      return false;
    }
  }

  private static boolean isBase64(String text) {
    try {
      var _ = Base64.getDecoder().decode(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
