/** The servers' clocks differ a little, so a smaller error is ignored. */
const TOLERANCE_MILLISECONDS = 3000;
let offset = 0;

/** The server's time in milliseconds. The browser's clock may be wrong. */
export function serverNow(): number {
  return Date.now() + offset;
}

/** Corrects the clock if a response's `time` is not between `sent`, the browser's time of the request, and now. */
export function adjustClock(time: string, sent: number): void {
  const date = Date.parse(time);
  if (date < sent + offset - TOLERANCE_MILLISECONDS || date > serverNow() + TOLERANCE_MILLISECONDS) {
    offset = date - Date.now();
  }
}
