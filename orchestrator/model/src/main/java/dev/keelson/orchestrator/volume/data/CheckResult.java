package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * The result of a job that has checked or rehearsed the snapshots of a volume.
 *
 * @param intact the job's snapshots that can be restored
 * @param problem what is wrong with the repository, with the remedy; empty if nothing is
 * @param reread the part of the data that has a corrupt file, as in {@link RepositoryOptions#read}; later jobs must
 * read it again, because a backup would otherwise refer to that file
 * @param restored whether a rehearsal had room for the files
 */
public record CheckResult(List<String> intact, String problem, String reread, boolean restored) {}
