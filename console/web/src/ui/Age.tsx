import type {JSX} from 'preact';
import {serverNow} from '../api/clock';
import {duration} from './format';
import {Shared, useShared} from './state';

const now = new Shared(serverNow());
setInterval(() => {
  if (!document.hidden) {
    now.value = serverNow();
  }
}, 1000);

/** The server's time in milliseconds; the component renders again every second. */
export function useNow(): number {
  return useShared(now);
}

/** The time since `time`, which keeps counting. */
export function Age({time, suffix = ''}: {time?: string; suffix?: string}): JSX.Element | null {
  const current = useNow();
  return time ? <time class="number" dateTime={time} title={new Date(time).toLocaleString()}>
    {duration(current - Date.parse(time))}{suffix}
  </time> : null;
}
