package dev.keelson.api.etcd.bolt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One level of a B+ tree that is built from the leaves up: a page is written when it is full. */
final class TreeLevel {
  private final Pages pages;
  private final int kind;
  private final List<Element> elements = new ArrayList<>();
  private int bytes = Pages.HEAD_BYTES;
  private @Nullable TreeLevel above;

  TreeLevel(Pages pages, int kind) {
    this.pages = pages;
    this.kind = kind;
  }

  void add(Element element) throws IOException {
    if (!elements.isEmpty() && bytes + element.size() > Pages.SIZE) {
      flush();
    }
    elements.add(element);
    bytes += element.size();
  }

  /** Writes the remaining elements and returns the number of the root page. */
  long finish() throws IOException {
    if (above == null) {
      return pages.write(kind, elements);
    }
    flush();
    return above.finish();
  }

  private void flush() throws IOException {
    if (above == null) {
      above = new TreeLevel(pages, Pages.BRANCH);
    }
    above.add(new Element.Child(elements.getFirst().key(), pages.write(kind, elements)));
    elements.clear();
    bytes = Pages.HEAD_BYTES;
  }
}
