package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.SchemaDuration;
import dev.keelson.orchestrator.value.Url;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Checks named formats of strings (kube-openapi's strfmt). As there, unknown formats accept everything. */
final class Formats {
  private static final Pattern UUID =
      Pattern.compile("(?i)[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}");
  private static final Pattern MAC = Pattern.compile(
      "\\p{XDigit}{2}([:-])\\p{XDigit}{2}(\\1\\p{XDigit}{2}){4,18}|\\p{XDigit}{4}(\\.\\p{XDigit}{4}){2,9}");
  private static final Pattern LABEL = Pattern.compile("(?!-)[\\d\\p{L}\\p{S}-]{1,63}(?<!-)");
  private static final String ATOMS = "(?!\\.)(?:[^\\p{Cntrl} ()<>\\[\\]:;@\\\\,\".]++\\.?+)++(?<!\\.)";
  private static final String ADDRESS = "(?:" + ATOMS + "|\"[^\"]++\")@(?:" + ATOMS + "|\\[[\\p{XDigit}.:]++])";
  /** An email address, with or without a display name (RFC 5322, 3.4). */
  private static final Pattern EMAIL =
      Pattern.compile(" *+(?:" + ADDRESS + "|(?:\"[^\"]*+\")?[^<>@,]*+<" + ADDRESS + ">) *+(?:\\(.*\\))?");
  private static final Pattern DATE_TIME =
      Pattern.compile("(?i).{10}T([01]\\d|2[0-3])(:[0-5]\\d){2}([.,]\\d++)?(Z|[+-]\\d\\d:\\d\\d)");
  private static final Pattern RGB =
      Pattern.compile("rgb\\(N,N,N\\)".replace("N", "\\s*+(25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)\\s*+"));

  private Formats() {}

  /** Whether this is a name format. Kubernetes added them in 1.34, and enforces them one release later. */
  static boolean isName(String format, Release release) {
    return release.atLeast(Release.V1_35) && (format.equals("k8s-short-name") || format.equals("k8s-long-name"));
  }

  static boolean accepts(String format, String text, Release release) {
    if (isName(format, release)) {
      return (format.equals("k8s-short-name") ? Names.labelErrors(text) : Names.subdomainErrors(text)).isEmpty();
    }
    return switch (format.replace("-", "")) {
      case "datetime" -> DATE_TIME.matcher(text).matches() && isDate(text.substring(0, 10));
      case "date" -> text.length() == 10 && isDate(text);
      case "duration" -> SchemaDuration.find(text).isPresent();
      case "uuid" -> UUID.matcher(text).matches();
      case "uuid3" -> isUuid(text, "3");
      case "uuid4" -> isUuid(text, "4...[89abAB]");
      case "uuid5" -> isUuid(text, "5...[89abAB]");
      case "ipv4" -> IpSyntax.addressErrors(text).isEmpty() && text.contains(".");
      case "ipv6" -> IpSyntax.addressErrors(text).isEmpty() && text.contains(":");
      case "cidr" -> IpSyntax.cidrErrors(text).isEmpty();
      case "mac" -> MAC.matcher(text).matches() && Set.of(12, 16, 40).contains(text.replaceAll("\\W", "").length());
      case "hostname" -> text.length() <= 255 && isHostname(List.of(text.split("\\.", -1)));
      case "email" -> EMAIL.matcher(text).matches();
      case "uri" -> Url.problems(text).isEmpty();
      case "byte" -> !text.isEmpty() && text.length() % 4 == 0 && isBase64(text);
      case "bsonobjectid" -> text.matches("\\p{XDigit}{24}");
      case "hexcolor" -> text.matches("#?(\\p{XDigit}{3}){1,2}");
      case "rgbcolor" -> RGB.matcher(text).matches();
      case "ssn" -> text.matches("\\d{3}[ -]\\d\\d[ -]\\d{4}");
      case "isbn" -> CheckDigits.isIsbn10(text) || CheckDigits.isIsbn13(text);
      case "isbn10" -> CheckDigits.isIsbn10(text);
      case "isbn13" -> CheckDigits.isIsbn13(text);
      case "creditcard" -> CheckDigits.isCreditCard(text);
      default -> true;
    };
  }

  /** @param version a regular expression for the digits from the version on */
  private static boolean isUuid(String text, String version) {
    return UUID.matcher(text).matches() && text.replace("-", "").matches(".{12}" + version + ".*");
  }

  /** Kubernetes allows a hyphen in a single label only as its second character, and only letters in a last label. */
  private static boolean isHostname(List<String> labels) {
    if (labels.size() == 1) {
      var rest = labels.getFirst().replaceFirst("(?<=^.)-", "a");
      return !rest.contains("-") && LABEL.matcher(rest).matches();
    }
    return labels.stream().allMatch(LABEL.asMatchPredicate()) && labels.getLast().matches("\\p{L}{2,}");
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
