package dev.keelson.setup.check;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The results of all checks, in the order of {@link Check}. */
public record Findings(List<Finding> all) {
  public Findings {
    all = all.stream().distinct().sorted(Comparator.comparing(Finding::check)).toList();
  }

  /** Turns the errors of these checks into warnings. */
  public Findings ignoring(Set<Check> ignored) {
    return new Findings(all.stream().map(finding ->
        finding.status() == Finding.Status.ERROR && ignored.contains(finding.check())
            ? finding.check().warning(finding.message() + " (error ignored)", finding.fix()) : finding).toList());
  }

  private List<Finding> with(Finding.Status status) {
    return all.stream().filter(finding -> finding.status() == status).toList();
  }

  public boolean hasErrors() {
    return !with(Finding.Status.ERROR).isEmpty();
  }

  public List<String> warnings() {
    return with(Finding.Status.WARNING).stream()
        .map(finding -> "Warning (" + finding.check().id() + "): " + finding.text()).toList();
  }

  /** Throws a {@link UserError} with all errors, so that one run shows every problem. */
  public void requireNoErrors(String command) {
    var errors = with(Finding.Status.ERROR);
    if (errors.isEmpty()) {
      return;
    }
    var message = errors.stream().map(Finding::text).collect(Collectors.joining("\n" + command + ": "));
    var checks = errors.stream().map(Finding::check).distinct().toList();
    throw new UserError(message + (!checks.stream().allMatch(Check::canBeIgnored) ? ""
        : "\nNothing was changed. To continue anyway, add --ignore-checks="
            + checks.stream().map(Check::id).collect(Collectors.joining(","))));
  }

  public String text() {
    var text = new StringBuilder();
    for (var finding : all) {
      text.append("%-8s %-14s %s\n".formatted(finding.status().id(), finding.check().id(), finding.message()));
      if (!finding.fix().isEmpty()) {
        text.append("%-23s fix: %s\n".formatted("", finding.fix()));
      }
    }
    return text + "\n" + count(Finding.Status.ERROR) + ", " + count(Finding.Status.WARNING) + ", "
        + with(Finding.Status.SKIPPED).size() + " skipped."
        + (!hasErrors() && warnings().isEmpty() ? "" : " Run the fixes as root.") + "\n";
  }

  private String count(Finding.Status status) {
    int count = with(status).size();
    return count + " " + status.id() + (count == 1 ? "" : "s");
  }

  public ObjectNode json() {
    var document = JsonNodeFactory.instance.objectNode().put("ok", !hasErrors())
        .put("errors", with(Finding.Status.ERROR).size()).put("warnings", with(Finding.Status.WARNING).size());
    var findings = document.putArray("findings");
    all.forEach(finding -> findings.addObject().put("check", finding.check().id())
        .put("status", finding.status().id()).put("message", finding.message()).put("fix", finding.fix()));
    return document;
  }
}
