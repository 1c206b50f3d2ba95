package dev.keelson.orchestrator.cache.query;

/**
 * The parameters of a list.
 *
 * @param at the revision to read at; ignored if there is a continue token
 * @param limit 0 for no limit; ignored for {@link ReadPoint.Any}, as with kube-apiserver's cache
 * @param continueToken the token from the previous page; empty for a first page
 */
public record ListQuery(ReadPoint at, int limit, String continueToken) {
  /** Returns the query for all objects, without paging. */
  public static ListQuery whole(ReadPoint at) {
    return new ListQuery(at, 0, "");
  }

  public static ListQuery next(String continueToken, int limit) {
    return new ListQuery(new ReadPoint.Latest(), limit, continueToken);
  }
}
