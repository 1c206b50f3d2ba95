package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Visits all files below a directory that containers may be changing, at any depth and with any names. Links are not
 * followed, and mount points are left out. Files that are deleted or moved meanwhile may be missed.
 *
 * <p>The upper levels stay open. Below them only the current directory is open, and the way back leads through
 * {@code ..}, whose inode is checked. So a level costs 16 bytes, a hundredth of what the kernel keeps for it. Each walk
 * has its own instance, on the caller's thread.
 */
public final class FileTree {
  /** Deeper than usual trees, which are therefore never opened twice. */
  static final int OPEN_LEVELS_MAX = 32;

  /** The upper levels and the current directory, which is the last. */
  private final Deque<OpenDirectory> open = new ArrayDeque<>();

  /** Inode and reading position of each level in between. */
  private long[] closed = new long[2];

  private int closedLength;

  /** Called for each file, and for each directory before its content. */
  @FunctionalInterface
  public interface Visitor {
    void visit(OpenDirectory directory, RawPath name, FileStatus status) throws IOException;
  }

  /** A visitor that also gets the number of directories between the top and the file. */
  @FunctionalInterface
  public interface DepthVisitor {
    void visit(OpenDirectory directory, RawPath name, FileStatus status, int depth) throws IOException;
  }

  private FileTree() {}

  /** Returns the disk usage of a directory tree; zero if it does not exist. Hard links share their file's size. */
  public static Footprint footprint(Path top) throws IOException {
    try (var directory = OpenDirectory.open(top)) {
      var sum = new Object() {
        long bytes = directory.status().bytes();
        long files = 1;
      };
      walk(directory, (_, _, file) -> {
        sum.bytes += file.isDirectory() ? file.bytes() : file.bytes() / Math.max(1, file.links());
        sum.files++;
      });
      return new Footprint(sum.bytes, sum.files);
    } catch (NoSuchFileException absent) {
      return Footprint.NONE;
    }
  }

  /** Visits everything below a newly opened directory, which stays open. */
  public static void walk(OpenDirectory top, Visitor visitor) throws IOException {
    walkWithDepth(top, (directory, name, status, _) -> visitor.visit(directory, name, status));
  }

  public static void walkWithDepth(OpenDirectory top, DepthVisitor visitor) throws IOException {
    var tree = new FileTree();
    tree.open.add(top);
    try {
      tree.visitAll(visitor);
    } finally {
      tree.open.stream().skip(1).forEach(OpenDirectory::close);
    }
  }

  private void visitAll(DepthVisitor visitor) throws IOException {
    while (true) {
      var directory = open.getLast();
      var name = directory.entries().next();
      if (name != null) {
        visit(directory, name, visitor);
      } else if (open.size() > 1) {
        ascend();
      } else {
        return;
      }
    }
  }

  private void visit(OpenDirectory directory, RawPath name, DepthVisitor visitor) throws IOException {
    var status = directory.status(name);
    if (status.isPresent()) {
      visitor.visit(directory, name, status.get(), open.size() - 1 + closedLength / 2);
      if (status.get().isDirectory()) {
        directory.enter(name).ifPresent(this::descend);
      }
    }
  }

  private void descend(OpenDirectory child) {
    if (open.size() > OPEN_LEVELS_MAX) {
      try (var parent = open.removeLast()) {
        if (closedLength == closed.length) {
          closed = Arrays.copyOf(closed, 2 * closedLength);
        }
        closed[closedLength++] = parent.status().inode();
        closed[closedLength++] = parent.entries().position();
      }
    }
    open.add(child);
  }

  private void ascend() throws IOException {
    try (var child = open.removeLast()) {
      if (closedLength == 0) {
        return;
      }
      long position = closed[--closedLength];
      long inode = closed[--closedLength];
      var parent = child.enter(RawPath.PARENT);
      if (parent.isPresent() && parent.get().status().inode() == inode) {
        open.add(parent.get());
        parent.get().entries().seek(position);
      } else {
        // The child was moved, and going further up could leave the tree. The walk continues at the open levels.
        parent.ifPresent(OpenDirectory::close);
        closedLength = 0;
      }
    }
  }
}
