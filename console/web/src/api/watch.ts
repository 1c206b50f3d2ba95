import {ApiError, asError, backoff, isTransient, lines, pause, request, send, socketUrl, untilVisible} from './http';
import {withQuery} from './paths';

export interface Page {
  metadata: {resourceVersion?: string; continue?: string};
}

/** Receives a collection: its pages, then its events, and its pages again if the watch cannot be resumed. */
export interface Follower<P extends Page, E extends Page> {
  page(page: P, isFirst: boolean): void;
  event(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: E): void;
  /** Called after each page and each batch of events. `complete`: all pages have arrived. */
  flush(complete: boolean): void;
  fail(error: Error): void;
}

interface WatchEvent<E> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  object: E & {code?: number; message?: string};
}

const FIRST_PAGE = 500;
const LATER_PAGES = 2500;
const POLL_MILLISECONDS = 5000;

/**
 * Lists and watches a collection until the signal aborts or the list is denied. It resumes after a lost connection.
 * If only the watch is refused, it lists periodically.
 */
export async function follow<P extends Page, E extends Page>(
  path: string, follower: Follower<P, E>, signal: AbortSignal, accept?: string,
): Promise<void> {
  let version: string | undefined;
  for (let failures = 0; !signal.aborted; await pause(backoff(failures), signal)) {
    try {
      version ??= await list(path, follower, signal, accept);
      const url = withQuery(path, {watch: true, allowWatchBookmarks: true, resourceVersion: version});
      await watch(url, signal, accept, batch => {
        failures = 0;
        for (const {type, object} of batch.filter(Boolean).map(line => JSON.parse(line) as WatchEvent<E>)) {
          if (type === 'ERROR') {
            throw new ApiError(object.code ?? 500, object.message ?? 'The watch failed.');
          }
          version = object.metadata.resourceVersion ?? version;
          if (type !== 'BOOKMARK') {
            follower.event(type, object);
          }
        }
        follower.flush(true);
      });
    } catch (cause) {
      failures++;
      const status = cause instanceof ApiError ? cause.status : 0;
      if (status === 410 || status === 504) {
        version = undefined;
      } else if (signal.aborted) {
        return;
      } else if (version !== undefined && (status === 403 || status === 405)) {
        [version, failures] = [undefined, 0];
        await pause(POLL_MILLISECONDS, signal);
        await untilVisible(signal);
      } else {
        follower.fail(asError(cause));
        if (!isTransient(cause)) {
          return;
        }
      }
    }
  }
}

async function list<P extends Page, E extends Page>(
  path: string, follower: Follower<P, E>, signal: AbortSignal, accept?: string,
): Promise<string> {
  for (let token: string | undefined; ;) {
    const page: P = await request<P>(
      withQuery(path, {limit: token ? LATER_PAGES : FIRST_PAGE, continue: token}), {signal, accept});
    follower.page(page, !token);
    token = page.metadata.continue;
    follower.flush(!token);
    if (!token) {
      return page.metadata.resourceVersion ?? '';
    }
  }
}

async function watch(
  url: string, signal: AbortSignal, accept: string | undefined, receive: (batch: string[]) => void,
): Promise<void> {
  // Without TLS, as behind kubectl proxy, browsers allow six requests at a time. WebSockets do not count.
  if (location.protocol === 'http:' && !accept) {
    return watchSocket(url, signal, receive);
  }
  const response = await send(url, {signal, accept});
  receive([]);
  for await (const batch of lines(response)) {
    receive(batch);
  }
}

function watchSocket(url: string, signal: AbortSignal, receive: (batch: string[]) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(socketUrl(url));
    const close = (): void => socket.close();
    let opened = false;
    signal.addEventListener('abort', close);
    socket.onopen = () => {
      opened = true;
      receive([]);
    };
    socket.onmessage = ({data}: MessageEvent<string>) => {
      try {
        receive([data.trim()]);
      } catch (cause) {
        reject(asError(cause));
        close();
      }
    };
    socket.onclose = () => {
      signal.removeEventListener('abort', close);
      // A failed handshake does not reveal its status, so an ordinary request has to tell why.
      resolve(opened ? undefined : send(withQuery(url, {timeoutSeconds: 1}), {signal}).then(r => r.body?.cancel()));
    };
  });
}
