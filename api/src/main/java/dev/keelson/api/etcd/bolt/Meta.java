package dev.keelson.api.etcd.bolt;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;

/** The header of a database. There are two; the one with the higher transaction id counts. */
record Meta(int pageBytes, long rootPage, long freeListPage, long pageCount, long transaction) {
  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;
  private static final int SUMMED_BYTES = 56;

  /** The second header is on the second page, so it is searched for at every page size up to this one. */
  private static final int PAGE_BYTES_MAX = 64 << 10;

  private static final long FNV_START = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  void write(ByteBuffer page) {
    int start = page.position();
    page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0)
        .putLong(rootPage).putLong(0)
        .putLong(freeListPage).putLong(pageCount).putLong(transaction);
    page.putLong(sum(page, start));
  }

  /** Returns the header with the higher transaction id. */
  static Meta newest(FileChannel file) throws IOException {
    Meta newest = null;
    for (int at = 0; at <= PAGE_BYTES_MAX && at + Pages.SIZE <= file.size(); at = at == 0 ? Pages.SIZE : at * 2) {
      ByteBuffer page = read(file, at, Pages.HEAD_BYTES + SUMMED_BYTES + Long.BYTES);
      if (isValid(page)) {
        Meta found = parse(page.position(Pages.HEAD_BYTES));
        newest = newest == null || found.transaction > newest.transaction ? found : newest;
      }
    }
    if (newest == null) {
      throw new IOException("the file is not a bbolt database, or is damaged");
    }
    return newest;
  }

  private static boolean isValid(ByteBuffer page) {
    return page.getInt(Pages.HEAD_BYTES) == MAGIC && page.getInt(Pages.HEAD_BYTES + Integer.BYTES) == VERSION
        && page.getLong(Pages.HEAD_BYTES + SUMMED_BYTES) == sum(page, Pages.HEAD_BYTES);
  }

  private static Meta parse(ByteBuffer meta) {
    meta.getLong(); // magic and version
    int pageBytes = meta.getInt();
    meta.getInt(); // flags
    long root = meta.getLong();
    meta.getLong(); // a counter of the root bucket
    return new Meta(pageBytes, root, meta.getLong(), meta.getLong(), meta.getLong());
  }

  static ByteBuffer read(FileChannel file, long at, int bytes) throws IOException {
    ByteBuffer read = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    while (read.hasRemaining()) {
      if (file.read(read, at + read.position()) < 0) {
        throw new EOFException("the database ends in the middle of a page");
      }
    }
    return read.flip();
  }

  /** FNV-1a. */
  private static long sum(ByteBuffer page, int start) {
    long sum = FNV_START;
    for (int at = start; at < start + SUMMED_BYTES; at++) {
      sum = (sum ^ (page.get(at) & 0xff)) * FNV_PRIME;
    }
    return sum;
  }
}
