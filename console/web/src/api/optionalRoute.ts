import {useEffect, useState} from 'preact/hooks';
import {ApiError, request} from './http';
import {useLoad, type Loaded} from './load';

/** A server that hangs must not leave its last verdict on the page. */
const TIMEOUT_SECONDS = 15;
/** During an upgrade, the next request may reach a server that has the route. */
const ABSENT_PERIOD = 30_000;

/** Polls a route that not every server has. The data is null while it responds with 404. */
export function useOptionalRoute<T>(
  path: string | undefined, period: number,
  read = (url: string, signal: AbortSignal): Promise<T> => request<T>(url, {signal}),
): Loaded<T | null> {
  const [isAbsent, setAbsent] = useState(false);
  const loaded = useLoad(async signal => {
    const timeout = AbortSignal.timeout(TIMEOUT_SECONDS * 1000);
    try {
      return path ? await read(path, AbortSignal.any([signal, timeout])) : undefined;
    } catch (cause) {
      if (timeout.aborted) {
        throw new ApiError(504, `The server has not responded within ${TIMEOUT_SECONDS} seconds.`);
      }
      if (!(cause instanceof ApiError && cause.status === 404)) {
        throw cause;
      }
      return null;
    }
  }, [path], !path ? undefined : isAbsent ? ABSENT_PERIOD : period);
  useEffect(() => setAbsent(loaded.data === null), [loaded.data]);
  return loaded;
}
