package dev.keelson.orchestrator.storage;

/**
 * A request for one page of objects, in key order.
 *
 * @param prefix the prefix of all selected keys
 * @param from the first key, inclusive; {@code prefix} itself for the first page
 * @param limit the maximum number of objects; 0 lets the store choose
 * @param revision the revision to read at; 0 for the latest
 */
public record PageQuery(String prefix, String from, int limit, long revision) {
  public PageQuery {
    if (!from.startsWith(prefix)) {
      throw new IllegalArgumentException("a page of " + prefix + " from " + from);
    }
  }

  public static PageQuery first(String prefix, int limit) {
    return new PageQuery(prefix, prefix, limit, 0);
  }

  public PageQuery limit(int rows) {
    return new PageQuery(prefix, from, rows, revision);
  }

  /** Returns the query for the next page, at the same revision. */
  public PageQuery after(PageResult.Page page) {
    long readRevision = revision == 0 ? page.revision() : revision;
    return new PageQuery(prefix, page.objects().getLast().key() + '\0', limit, readRevision);
  }
}
