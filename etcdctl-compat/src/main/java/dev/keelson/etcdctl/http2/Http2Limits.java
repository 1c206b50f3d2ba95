package dev.keelson.etcdctl.http2;

/** The limits of a connection, each with its reason. */
final class Http2Limits {
  /** RFC 9113 §4.2: the default of SETTINGS_MAX_FRAME_SIZE, which this client keeps. */
  static final int FRAME_BYTES_MAX = 16_384;

  /** RFC 9113 §6.9.2: how much either side may send before it knows the other's settings. */
  static final int WINDOW_BYTES_INITIAL = 65_535;

  /** The receive window of a stream: enough for 1 Gbit/s at 30 ms, and small compared with the heap. */
  static final int RECEIVE_WINDOW_BYTES = 4 << 20;

  /** The limit for one header block, far above what etcd sends. */
  static final int HEADER_BYTES_MAX = 1 << 20;

  /** Items that a stream may hold before they are read. Flow control limits the bytes; this limits empty frames. */
  static final int MAILBOX_ITEMS_MAX = 16_384;

  /** RFC 7541 §4.2: the default size of the dynamic table, which this client keeps. */
  static final int HEADER_TABLE_BYTES_MAX = 4_096;

  private Http2Limits() {}
}
