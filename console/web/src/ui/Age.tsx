import type {JSX} from 'preact';
import {duration} from './format';
import {Shared, useShared} from './state';

const now = new Shared(Date.now());
setInterval(() => {
  if (!document.hidden) {
    now.value = Date.now();
  }
}, 1000);

/** The time in milliseconds; the component renders again every second. */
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
