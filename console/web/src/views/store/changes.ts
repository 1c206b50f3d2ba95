import {useEffect, useState} from 'preact/hooks';
import {ApiError, asError, backoff, isTransient, lines, pause, send} from '../../api/http';
import {withQuery} from '../../api/paths';
import {ROUTES, type EncodedKeyValue} from './api';
import {escapeKey} from './bytes';
import {toRequest, type Range} from './ranges';

export interface Change {
  /** As it is shown. */
  key: string;
  action: string;
  removed: boolean;
  /** The revision, or the index of the v2 tree. */
  position: string;
  href: string;
}

/** A watch, and how its lines are read. */
export interface Source {
  route: string;
  body: string;
  parse: (line: string) => Change[];
}

export interface Changes {
  /** Newest first. */
  recent: Change[];
  /** Grows when what was loaded may be outdated: after changes, and when the watch starts. */
  generation: number;
  live: boolean;
  error?: Error;
}

const RECENT_MAX = 50;
/** A busy store causes no more than one reload in this time. */
const REPORT_MILLISECONDS = 700;

interface WatchLine {
  result?: {canceled?: boolean; cancel_reason?: string; events?: {type?: string; kv: EncodedKeyValue}[]};
  error?: {message: string; http_code: number};
}

export function keySource(ranges: Range[]): Source | undefined {
  const body = ranges.map(range => JSON.stringify({create_request: toRequest(range)})).join('\n');
  return body ? {route: 'read/watch', body, parse: parseWatchLine} : undefined;
}

function parseWatchLine(line: string): Change[] {
  const {result, error} = JSON.parse(line) as WatchLine;
  if (error) {
    throw new ApiError(error.http_code, error.message);
  }
  if (result?.canceled) {
    // Without a reason, the watch has fallen behind a compaction, and a new one works.
    throw new ApiError(result.cancel_reason ? 403 : 503, result.cancel_reason ?? 'The watch was canceled.');
  }
  return (result?.events ?? []).map(({type, kv}) => {
    const [key, removed] = [escapeKey(atob(kv.key)), type === 'DELETE'];
    const prefix = new URLSearchParams(location.search).get('prefix') ?? '';
    // The last value of a deleted key is at the revision before.
    const revision = removed ? String(BigInt(kv.mod_revision) - 1n) : undefined;
    return {
      key, removed, action: removed ? 'delete' : kv.version === '1' ? 'create' : 'update', position: kv.mod_revision,
      href: withQuery('/ui/store', {prefix, key, revision}),
    };
  });
}

/** Follows a watch while the tab is visible: over HTTP/1.1, all tabs share six connections. */
export function useChanges(source: Source | undefined): Changes {
  const [changes, setChanges] = useState<Changes>({recent: [], generation: 0, live: false});
  const isVisible = useVisible();
  useEffect(() => setChanges(last => ({...last, recent: [], error: undefined})), [source?.route, source?.body]);
  useEffect(() => {
    const abort = new AbortController();
    setChanges(last => ({...last, live: false}));
    if (source && isVisible) {
      void follow(source, abort.signal, (arrived, live, error) => setChanges(last => ({
        recent: [...arrived, ...last.recent].slice(0, RECENT_MAX), generation: last.generation + Number(live), live,
        error,
      })));
    }
    return () => abort.abort();
  }, [source?.route, source?.body, isVisible]);
  return changes;
}

function useVisible(): boolean {
  const [isVisible, setVisible] = useState(!document.hidden);
  useEffect(() => {
    const update = (): void => setVisible(!document.hidden);
    document.addEventListener('visibilitychange', update);
    return () => document.removeEventListener('visibilitychange', update);
  }, []);
  return isVisible;
}

type Report = (arrived: Change[], live: boolean, error?: Error) => void;

async function follow(source: Source, signal: AbortSignal, report: Report): Promise<void> {
  for (let failures = 0; !signal.aborted; failures++) {
    const error = await stream(source, signal, arrived => {
      failures = 0;
      report(arrived, true);
    }).then(() => undefined, asError);
    if (signal.aborted) {
      return;
    }
    const isFinal = error !== undefined && !isTransient(error);
    report([], false, isFinal ? error : undefined);
    if (isFinal) {
      return;
    }
    await pause(backoff(failures), signal);
  }
}

async function stream({route, body, parse}: Source, signal: AbortSignal, take: (arrived: Change[]) => void)
  : Promise<void> {
  const response = await send(ROUTES + route, {method: 'POST', body, signal});
  let waiting: Change[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  take([]);
  try {
    for await (const batch of lines(response)) {
      const arrived = batch.filter(Boolean).flatMap(parse).reverse();
      waiting = [...arrived, ...waiting].slice(0, RECENT_MAX);
      if (arrived.length) {
        timer ??= setTimeout(() => {
          take(waiting);
          [waiting, timer] = [[], undefined];
        }, REPORT_MILLISECONDS);
      }
    }
  } finally {
    clearTimeout(timer);
  }
}
