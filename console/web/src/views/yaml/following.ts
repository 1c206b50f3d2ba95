import {useEffect} from 'preact/hooks';
import {useLoad, type Loaded} from '../../api/load';

const PAUSE_MILLISECONDS = 250;

/**
 * Loads again whenever `version` changes, and keeps the last data meanwhile. A request is never cancelled for a newer
 * version, so a version that changes all the time does not prevent all results.
 */
export function useFollowing<T>(
  load: (signal: AbortSignal) => Promise<T>, subject: string, version: string | undefined,
): Loaded<T> {
  const {data, error, reload} = useLoad(async signal =>
    ({version, value: await load(signal), time: performance.now()}), [subject]);
  const isStale = data !== undefined && data.version !== version;
  useEffect(() => {
    const timer = isStale ? setTimeout(reload, data.time + PAUSE_MILLISECONDS - performance.now()) : undefined;
    return () => clearTimeout(timer);
  }, [isStale, data]);
  return {data: data?.value, error};
}
