/** The header has whole seconds, and the servers' clocks differ a little, so a smaller error is ignored. */
const TOLERANCE_MILLISECONDS = 3000;
let offset = 0;

/** The server's time in milliseconds. The browser's clock may be wrong. */
export function serverNow(): number {
  return Date.now() + offset;
}

/** Corrects the clock if the Date header of a response is not between `sent`, a browser's time, and now. */
export function adjustClock(response: Response, sent: number): void {
  const date = Date.parse(response.headers.get('Date') ?? '') + 500;
  if (date < sent + offset - TOLERANCE_MILLISECONDS || date > serverNow() + TOLERANCE_MILLISECONDS) {
    offset = date - Date.now();
  }
}
