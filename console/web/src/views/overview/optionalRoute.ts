import {useState} from 'preact/hooks';
import {ApiError, request} from '../../api/http';
import {useLoad, type Loaded} from '../../api/load';

/** Polls a route that not every server has. The data is null, and polling stops, once it responds with 404. */
export function useOptionalRoute<T>(
  path: string | undefined, period: number,
  read = (url: string, signal: AbortSignal): Promise<T> => request<T>(url, {signal}),
): Loaded<T | null> {
  const [isAbsent, setAbsent] = useState(false);
  const loaded = useLoad(async signal => {
    try {
      return path && !isAbsent ? await read(path, signal) : undefined;
    } catch (cause) {
      if (!(cause instanceof ApiError && cause.status === 404)) {
        throw cause;
      }
      setAbsent(true);
      return undefined;
    }
  }, [path, isAbsent], path && !isAbsent ? period : undefined);
  return isAbsent ? {data: null} : loaded;
}
