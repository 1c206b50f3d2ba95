package dev.keelson.orchestrator.upgrade;

/** How Keelson is packaged or installed. */
public enum PackageKind {
  DEB,
  /** The {@code .tar.gz} with its {@code install.sh}. */
  ARCHIVE,
  /** Not installed from a package, such as a build directory. */
  NONE
}
