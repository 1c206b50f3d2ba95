package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.Listing;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.StreamSupport;

/** Serves lists on the request's thread: from the cache if possible, otherwise from the store. */
final class ListReader {
  private final ObjectStore store;
  private final StorePages pages;
  private final Feed feed;
  private final FreshSnapshots freshness;
  private final RecentSnapshots snapshots;

  ListReader(ObjectStore store, StorePages pages, Feed feed, FreshSnapshots freshness) {
    this.store = store;
    this.pages = pages;
    this.feed = feed;
    this.freshness = freshness;
    this.snapshots = feed.snapshots();
  }

  Listing list(ListQuery query, Selection selection) {
    if (!query.continueToken().isEmpty()) {
      return next(ContinueToken.decode(query.continueToken(), selection.prefix()), query.limit(), selection);
    }
    return switch (query.at()) {
      case ReadPoint.Exactly(var revision) -> listAtRevision(revision, query.limit(), selection);
      case ReadPoint.Any any -> page(freshness.snapshot(any), selection.prefix(), 0, selection);
      case ReadPoint.Latest latest ->
          firstPage(freshness.snapshot(latest), selection.prefix(), query.limit(), selection);
      case ReadPoint.NotBefore notBefore ->
          firstPage(freshness.snapshot(notBefore), selection.prefix(), query.limit(), selection);
    };
  }

  private Listing next(ContinueToken token, int limit, Selection selection) {
    if (token.revision() == ContinueToken.INCONSISTENT) {
      return firstPage(freshness.latest(), token.key(), limit, selection);
    }
    Optional<CacheSnapshot> kept = snapshots.find(token.revision());
    if (kept.isPresent()) {
      return page(kept.get(), token.key(), limit, selection);
    }
    var query = new PageQuery(selection.prefix(), token.key(), 0, token.revision());
    return listFromStore(query, limit, selection).orElseThrow(() -> CacheRefusals.continueTooOld(
        new ContinueToken(ContinueToken.INCONSISTENT, token.key()).encode(selection.prefix())));
  }

  private Listing listAtRevision(long revision, int limit, Selection selection) {
    Optional<CacheSnapshot> kept = snapshot(revision);
    if (kept.isPresent()) {
      return firstPage(kept.get(), selection.prefix(), limit, selection);
    }
    var query = new PageQuery(selection.prefix(), selection.prefix(), 0, revision);
    return listFromStore(query, limit, selection).orElseThrow(CacheRefusals::listTooOld);
  }

  private Optional<CacheSnapshot> snapshot(long revision) {
    return feed.latest().now().filter(now -> now.revision() == revision).or(() -> snapshots.find(revision));
  }

  /** Reads a first page and keeps its snapshot. Later pages do not renew it, or a token in use would never expire. */
  private Listing firstPage(CacheSnapshot snapshot, String from, int limit, Selection selection) {
    Listing listing = page(snapshot, from, limit, selection);
    if (!listing.continueToken().isEmpty()) {
      snapshots.keep(snapshot);
    }
    return listing;
  }

  private Listing page(CacheSnapshot snapshot, String from, int limit, Selection selection) {
    Iterable<Entry> rest = selection.candidates(snapshot.entries(), from);
    if (limit == 0) {
      return Listing.whole(snapshot.revision(), selection.everything() ? rest : selected(rest, selection));
    }
    var items = new ArrayList<Entry>();
    for (Entry entry : rest) {
      if (!selection.selects(entry)) {
        continue;
      }
      if (items.size() == limit) {
        OptionalLong remaining = selection.everything()
            ? OptionalLong.of(snapshot.entries().count(entry.key(), selection.prefix()))
            : OptionalLong.empty();
        return partialListing(items, snapshot.revision(), remaining, selection);
      }
      items.add(entry);
    }
    return Listing.whole(snapshot.revision(), items);
  }

  private static Iterable<Entry> selected(Iterable<Entry> all, Selection selection) {
    return () -> StreamSupport.stream(all.spliterator(), false).filter(selection::selects).iterator();
  }

  private static Listing partialListing(List<Entry> items, long revision, OptionalLong remaining, Selection selection) {
    var token = ContinueToken.afterKey(items.getLast().key(), revision);
    return new Listing(revision, token.encode(selection.prefix()), remaining, items);
  }

  /** Lists from the store at the query's revision; empty if that revision was compacted. */
  private Optional<Listing> listFromStore(PageQuery query, int limit, Selection selection) {
    return switch (store.page(query.limit(limit == 0 ? Limits.PAGE_ROWS : limit))) {
      case PageResult.Compacted _ -> Optional.empty();
      case PageResult.Future _ -> throw CacheRefusals.tooLarge(query.revision(), store.currentRevision());
      case PageResult.Page first -> Optional.of(limit == 0
          ? Listing.whole(query.revision(), () -> new PagingIterator(query, first, selection))
          : readUpToLimit(query, first, limit, selection));
    };
  }

  /** Reads pages until {@code limit} objects match. */
  private Listing readUpToLimit(PageQuery first, PageResult.Page begun, int limit, Selection selection) {
    var items = new ArrayList<Entry>();
    PageQuery query = first;
    PageResult.Page page = begun;
    int rows = limit;
    while (true) {
      for (Entry entry : pages.decodeOrSkip(page.objects())) {
        if (!selection.selects(entry)) {
          continue;
        }
        if (items.size() == limit) {
          return partialListing(items, first.revision(), OptionalLong.empty(), selection);
        }
        items.add(entry);
      }
      if (!page.more()) {
        return Listing.whole(first.revision(), items);
      }
      if (items.size() == limit) {
        return partialListing(items, first.revision(), remaining(page, selection), selection);
      }
      rows = Math.min(Limits.PAGE_ROWS_MAX, 2 * rows);
      query = query.after(page).limit(rows);
      page = readPage(query);
    }
  }

  private static OptionalLong remaining(PageResult.Page page, Selection selection) {
    return selection.everything() ? OptionalLong.of(page.count() - page.objects().size()) : OptionalLong.empty();
  }

  private PageResult.Page readPage(PageQuery query) {
    if (store.page(query) instanceof PageResult.Page page) {
      return page;
    }
    throw CacheRefusals.listTooOld();
  }

  /** Reads further pages from the store as it is iterated. */
  private final class PagingIterator implements Iterator<Entry> {
    private final Selection selection;
    private PageQuery query;
    private PageResult.Page page;
    private Iterator<Entry> entries;

    PagingIterator(PageQuery query, PageResult.Page first, Selection selection) {
      this.selection = selection;
      this.query = query.limit(Limits.PAGE_ROWS);
      this.page = first;
      this.entries = selected(first);
    }

    @Override
    public boolean hasNext() {
      while (!entries.hasNext() && page.more()) {
        query = query.after(page);
        page = readPage(query);
        entries = selected(page);
      }
      return entries.hasNext();
    }

    @Override
    public Entry next() {
      if (!hasNext()) { // also loads the next page
        throw new NoSuchElementException();
      }
      return entries.next();
    }

    private Iterator<Entry> selected(PageResult.Page from) {
      return pages.decodeOrSkip(from.objects()).stream().filter(selection::selects).iterator();
    }
  }
}
