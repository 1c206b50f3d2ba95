/** Over HTTP/1.1, a browser has six connections to a server, and the rest of the page needs some. */
const AT_ONCE = 4;

/** Runs a task for each item, a few at a time. Once the signal aborts, it starts no more and fails. */
export async function concurrently<T, R>(items: T[], signal: AbortSignal, task: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  await Promise.all(Array.from({length: AT_ONCE}, async () => {
    for (const [index, item] of queue) {
      if (!signal.aborted) {
        results[index] = await task(item);
      }
    }
  }));
  signal.throwIfAborted();
  return results;
}
