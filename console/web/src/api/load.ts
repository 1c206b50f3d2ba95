import {useEffect, useLayoutEffect, useMemo, useRef, useState} from 'preact/hooks';
import {asError, backoff, isTransient, pause, untilVisible} from './http';

/** Neither field is set while the first request runs. After a transient error, the last data is kept. */
export interface Loaded<T> {
  data?: T;
  error?: Error;
}

/** The least time between two requests, so that an object that changes all the time does not keep the server busy. */
const GAP_MILLISECONDS = 250;

/** The requests for one set of keys. */
class Subject {
  /** Replaced when a request starts. Aborting it ends the wait for the next request. */
  waiting = new AbortController();
  readonly reload = (): void => this.waiting.abort();
}

/**
 * Runs `load` when the keys change, and then every `period` milliseconds while the tab is visible. Transient errors
 * are retried. A reload lets a running request finish and then sends one more, so frequent reloads still get results.
 */
export function useLoad<T>(
  load: (signal: AbortSignal) => Promise<T>, keys: unknown[], period?: number,
): Loaded<T> & {reload: () => void} {
  const subject = useMemo(() => new Subject(), keys);
  const [state, setState] = useState<Loaded<T> & {subject?: Subject}>({});
  useEffect(() => {
    const abort = new AbortController();
    void repeat(load, period, subject, abort.signal, (next, keepsData) => setState(last =>
      ({data: keepsData && last.subject === subject ? last.data : undefined, ...next, subject})));
    return () => {
      abort.abort();
      subject.waiting.abort();
    };
  }, [subject, period]);
  const {data, error} = state.subject === subject ? state : {} as Loaded<T>;
  return {data, error, reload: subject.reload};
}

/** Calls the `reload` of a useLoad when `version` changes, unless its keys have changed too. */
export function useReload(version: unknown, reload: () => void): void {
  const last = useRef({version, reload});
  useEffect(() => {
    if (last.current.version !== version && last.current.reload === reload) {
      reload();
    }
    last.current = {version, reload};
  }, [version, reload]);
}

async function repeat<T>(
  load: (signal: AbortSignal) => Promise<T>, period: number | undefined, subject: Subject, signal: AbortSignal,
  report: (result: Loaded<T>, keepsData: boolean) => void,
): Promise<void> {
  for (let failures = 0; !signal.aborted;) {
    const waiting = subject.waiting = new AbortController();
    const result: Loaded<T> = await load(signal).then(data => ({data}), (cause: unknown) => ({error: asError(cause)}));
    if (signal.aborted) {
      return;
    }
    const retries = result.error !== undefined && isTransient(result.error);
    report(result, retries);
    failures = retries ? failures + 1 : 0;
    const wait = retries ? backoff(failures) : period ?? Infinity;
    await Promise.all([pause(wait, waiting.signal), pause(GAP_MILLISECONDS, signal)]);
    await untilVisible(waiting.signal);
  }
}

/** Aborts when the component is removed, so that closing a dialog stops its work. */
export function useLifetime(): AbortSignal {
  const [abort] = useState(() => new AbortController());
  useLayoutEffect(() => () => abort.abort(), []);
  return abort.signal;
}
