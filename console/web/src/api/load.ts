import {useEffect, useMemo, useState} from 'preact/hooks';
import {asError, backoff, isTransient, pause} from './http';

/** Neither field is set while the first request runs. After a transient error, the last data is kept. */
export interface Loaded<T> {
  data?: T;
  error?: Error;
}

/**
 * Runs `load` when the keys change, and then every `period` milliseconds while the tab is visible. Transient errors
 * are retried.
 */
export function useLoad<T>(
  load: (signal: AbortSignal) => Promise<T>, keys: unknown[], period?: number,
): Loaded<T> & {reload: () => void} {
  const subject = useMemo(() => ({}), keys);
  const [state, setState] = useState<Loaded<T> & {subject?: object}>({});
  const [reloads, setReloads] = useState(0);
  useEffect(() => {
    const abort = new AbortController();
    void repeat(load, period, abort.signal, (next, keepsData) => setState(last =>
      ({data: keepsData && last.subject === subject ? last.data : undefined, ...next, subject})));
    return () => abort.abort();
  }, [subject, reloads, period]);
  const {data, error} = state.subject === subject ? state : {} as Loaded<T>;
  return {data, error, reload: () => setReloads(count => count + 1)};
}

async function repeat<T>(
  load: (signal: AbortSignal) => Promise<T>, period: number | undefined, signal: AbortSignal,
  report: (result: Loaded<T>, keepsData: boolean) => void,
): Promise<void> {
  for (let failures = 0; !signal.aborted;) {
    const result: Loaded<T> = await load(signal).then(data => ({data}), (cause: unknown) => ({error: asError(cause)}));
    if (signal.aborted) {
      return;
    }
    const retries = result.error !== undefined && isTransient(result.error);
    report(result, retries);
    failures = retries ? failures + 1 : 0;
    const wait = retries ? backoff(failures) : period;
    if (wait === undefined) {
      return;
    }
    await pause(wait, signal);
    while (document.hidden && !signal.aborted) {
      await pause(500, signal);
    }
  }
}
