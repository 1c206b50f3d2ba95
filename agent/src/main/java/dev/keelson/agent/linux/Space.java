package dev.keelson.agent.linux;

/**
 * The size of a file system.
 *
 * @param bytesFree for programs that are not root
 * @param files how many it can have; 0 when it has no such limit
 * @param bytesUsed without what is reserved for root
 */
public record Space(long bytes, long bytesFree, long files, long filesFree, long bytesUsed) {
  public Space(long bytes, long bytesFree, long files, long filesFree) {
    this(bytes, bytesFree, files, filesFree, bytes - bytesFree);
  }
}
