package dev.keelson.api.etcd.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.List;

/** Writes the pages of a database one after the other. The first two are reserved for {@link Meta}. */
final class Pages {
  static final int SIZE = 4_096;
  static final int HEAD_BYTES = 16;
  static final int ELEMENT_BYTES = 16;

  static final int BRANCH = 1;
  static final int LEAF = 2;
  static final int META = 4;
  static final int FREE_LIST = 16;

  private final FileChannel file;
  private long next = 2;

  Pages(FileChannel file) {
    this.file = file;
  }

  /** Writes a page, with overflow pages if needed, and returns its number. */
  long write(int kind, List<Element> elements) throws IOException {
    int bytes = HEAD_BYTES + elements.stream().mapToInt(Element::size).sum();
    int pages = (bytes + SIZE - 1) / SIZE;
    ByteBuffer page = head(next, kind, elements.size(), pages - 1);
    int content = HEAD_BYTES + ELEMENT_BYTES * elements.size();
    for (Element element : elements) {
      element.writeHead(page, content - page.position());
      page.put(content, element.key().array()).put(content + element.key().size(), element.value().array());
      content += element.key().size() + element.value().size();
    }
    long number = next;
    write(page, number);
    next += pages;
    return number;
  }

  /** Completes the database. */
  void finish(long rootPage, long freeListPage) throws IOException {
    for (int number = 0; number < 2; number++) {
      ByteBuffer page = head(number, META, 0, 0);
      new Meta(SIZE, rootPage, freeListPage, next, number).write(page);
      write(page, number);
    }
  }

  private static ByteBuffer head(long number, int kind, int count, int overflowPages) {
    return ByteBuffer.allocate((overflowPages + 1) * SIZE).order(ByteOrder.LITTLE_ENDIAN)
        .putLong(number).putShort((short) kind).putShort((short) count).putInt(overflowPages);
  }

  private void write(ByteBuffer page, long number) throws IOException {
    page.clear();
    long at = number * SIZE;
    while (page.hasRemaining()) {
      at += file.write(page, at);
    }
  }
}
