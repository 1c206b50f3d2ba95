package dev.keelson.etcdctl.http2;


/** A name and a value. Bytes outside ASCII are read as ISO 8859-1. */
public record HeaderField(String name, String value) {
  /** RFC 7541 §4.1: the overhead of an entry in the dynamic table. */
  private static final int ENTRY_BYTES = 32;

  int tableBytes() {
    return ENTRY_BYTES + name.length() + value.length();
  }

}
