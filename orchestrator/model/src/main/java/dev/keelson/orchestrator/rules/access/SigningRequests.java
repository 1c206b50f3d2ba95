package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.certificates.v1.CertificateSigningRequestConditionField;
import dev.keelson.orchestrator.rules.fields.certificates.v1.CertificateSigningRequestField;
import dev.keelson.orchestrator.value.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Validates certificate signing requests. */
final class SigningRequests {
  private static final int SECONDS_MIN = 600;
  /** The legacy signer, which signed any approved request, even for system:masters. v1 never allowed it. */
  private static final String LEGACY = "kubernetes.io/legacy-unknown";

  private static final List<String> DECISIONS = List.of("Approved", "Denied");

  private static final Set<String> USAGES = Set.of("signing", "digital signature", "content commitment",
      "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only",
      "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime",
      "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc",
      "netscape sgc");

  private SigningRequests() {}

  static void check(CertificateSigningRequestField request) {
    var spec = request.spec();
    if (!hasBlock(spec.request(), "CERTIFICATE REQUEST")) {
      spec.request().invalid("PEM block type must be CERTIFICATE REQUEST");
    }
    Values.requiredText(spec.usages());
    spec.usages().forEach(usage -> Values.supported(usage, USAGES));
    Values.unique(spec.usages());
    signer(spec.signerName());
    var seconds = spec.expirationSeconds();
    if (seconds.present() && seconds.number() < SECONDS_MIN) {
      seconds.invalid("may not specify a duration less than 600 seconds (10 minutes)");
    }
  }

  private static boolean hasBlock(FieldValue pem, String type) {
    try {
      var bytes = pem.node().binaryValue();
      return bytes != null && new String(bytes, StandardCharsets.US_ASCII).contains("BEGIN " + type);
    } catch (IOException notBase64) {
      return false;
    }
  }

  private static void signer(FieldValue name) {
    if (name.blank()) {
      name.required("");
      return;
    }
    if (name.text().equals(LEGACY)) {
      name.invalid("the legacy signerName is not allowed via this API version");
      return;
    }
    var parts = name.text().split("/", -1);
    if (parts.length != 2) {
      name.invalid("must be a fully qualified domain and path of the form 'example.com/signer-name'");
      return;
    }
    (parts[0].contains(".") ? Names.subdomainErrors(parts[0]) : Names.labelErrors(parts[0]))
        .forEach(problem -> name.invalid(parts[0], "validating label \"" + parts[0] + "\": " + problem));
    if (!parts[0].contains(".")) {
      name.invalid(parts[0], "should be a domain with at least two segments separated by dots");
    }
    Names.subdomainErrors(parts[1]).forEach(problem -> name.invalid(parts[1], "validating label \"" + parts[1] + "\": "
        + problem));
  }

  static void validateUpdate(CertificateSigningRequestField request, CertificateSigningRequestField old) {
    Values.unchanged(request.spec(), old.spec());
  }

  /** Checks that a request is not both approved and denied, and that no decision is removed. */
  static void validateApproval(CertificateSigningRequestField request, CertificateSigningRequestField old) {
    var conditions = request.status().conditions();
    for (var type : List.of("Approved", "Denied", "Failed")) {
      if (ofType(type, conditions).isEmpty() && !ofType(type, old.status().conditions()).isEmpty()) {
        conditions.forbidden("updates may not remove a condition of type \"" + type + "\"");
      }
    }
    conditions(conditions);
  }

  private static void conditions(ListField<CertificateSigningRequestConditionField> conditions) {
    var types = new HashSet<String>();
    for (var condition : conditions) {
      var type = condition.type();
      if (!conditions.legacyRules()) {
        Values.requiredText(type);
        boolean terminal = DECISIONS.contains(type.text()) || type.is("Failed");
        Values.oneOf(condition.status(), terminal ? Set.of("True") : Set.of("False", "True", "Unknown"));
      }
      if (!types.add(type.text())) {
        type.duplicate();
      } else if (DECISIONS.contains(type.text()) && types.containsAll(DECISIONS)) {
        type.shownAs(conditions).invalid("Approved and Denied conditions are mutually exclusive");
      }
    }
  }

  static void validateStatus(CertificateSigningRequestField request, CertificateSigningRequestField old) {
    if (!old.status().certificate().blank()) {
      Values.unchanged(request.status().certificate(), old.status().certificate());
    }
    var conditions = request.status().conditions();
    if (!request.legacyRules()) {
      var certificate = request.status().certificate();
      if (!certificate.blank() && !hasBlock(certificate, "CERTIFICATE-----")) {
        certificate.invalid("<certificate data>", "must contain at least one CERTIFICATE PEM block");
      }
      conditions(conditions);
      if (ofType("Failed", conditions).isEmpty() && !ofType("Failed", old.status().conditions()).isEmpty()) {
        conditions.forbidden("updates may not remove a condition of type \"Failed\"");
      }
    }
    for (var type : DECISIONS) {
      var before = ofType(type, old.status().conditions());
      var after = ofType(type, conditions);
      if (after.size() != before.size()) {
        conditions.forbidden("updates may not %s a condition of type \"%s\"".formatted(
            after.size() < before.size() ? "remove" : "add", type));
      } else if (!IntStream.range(0, after.size()).allMatch(i -> SemanticEquality.same(after.get(i), before.get(i)))) {
        conditions.forbidden("updates may not modify a condition of type \"" + type + "\"");
      }
    }
  }

  private static List<JsonNode> ofType(String type, ListField<CertificateSigningRequestConditionField> conditions) {
    return conditions.stream().filter(condition -> condition.type().is(type)).map(FieldValue::node).toList();
  }
}
