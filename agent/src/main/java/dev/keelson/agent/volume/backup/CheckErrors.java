package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Classifies the errors that {@code restic check} prints, which have no structured form. The thread that reads restic's
 * output calls {@link #add}; the job's thread calls the other methods after {@link ProcessResult#await} has joined that
 * thread.
 */
final class CheckErrors {
  private static final Pattern CORRUPT_PACK =
      Pattern.compile("(?:Pack ID does not match, want |pack (?=\\w+ contains \\d+ errors))([0-9a-f]{64})");
  private static final Pattern CORRUPT_BLOB = Pattern.compile("(decrypting|decompressing) blob|invalid hash");
  private static final Pattern WRONG_INDEX =
      Pattern.compile("pack \\w+: (does not exist|unexpected file size)|error loading index|failed to download");
  private static final Pattern SNAPSHOT_ERROR = Pattern.compile("not found in (index|repository)|<snapshot/");
  /** Bounds the time of one repair; the next check finds the rest. */
  private static final int PACKS_MAX = 1_000;

  private final Set<String> corruptPacks = new TreeSet<>();
  private boolean corrupt;
  private boolean wrongIndex;
  private boolean snapshotErrors;
  private String first = "";

  void add(String line) {
    var pack = CORRUPT_PACK.matcher(line);
    if (pack.find()) {
      corrupt = true;
      if (corruptPacks.size() < PACKS_MAX) {
        corruptPacks.add(pack.group(1));
      }
    } else if (CORRUPT_BLOB.matcher(line).find()) {
      corrupt = true;
    } else if (WRONG_INDEX.matcher(line).find()) {
      wrongIndex = true;
    } else if (SNAPSHOT_ERROR.matcher(line).find()) {
      snapshotErrors = true;
    } else if (!line.startsWith("Fatal:")) {
      return;
    }
    first = first.isEmpty() ? ProcessResult.brief(line) : first;
  }

  String first() {
    return first;
  }

  /** Whether a file has wrong content, which a new index does not reveal. */
  boolean hasCorruption() {
    return corrupt;
  }

  List<String> corruptPacks() {
    return List.copyOf(corruptPacks);
  }

  /** Whether the index lists only data that exists. Then some snapshots are damaged, but a new one will not be. */
  boolean concernOnlySnapshots() {
    return snapshotErrors && !corrupt && !wrongIndex;
  }

  /** Returns the smallest data subset that includes a corrupt file. restic divides files by their id's first byte. */
  String subsetToReread() {
    return corruptPacks.stream().findFirst()
        .map(id -> (HexFormat.fromHexDigits(id, 0, 2) + 1) + "/" + RepositoryOptions.PARTS_MAX).orElse("");
  }
}
