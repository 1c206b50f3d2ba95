package dev.keelson.agent.linux;

/**
 * The size of a file system.
 *
 * @param bytesFree the space available to users other than root
 * @param files the number of inodes; 0 if there is no limit
 * @param bytesUsed the space in use, not counting what is reserved for root
 */
public record FileSystemSize(long bytes, long bytesFree, long files, long filesFree, long bytesUsed) {
  public FileSystemSize(long bytes, long bytesFree, long files, long filesFree) {
    this(bytes, bytesFree, files, filesFree, bytes - bytesFree);
  }
}
