import {Shared} from '../ui/state';

/** False from a request that did not reach the server until the next one that does. */
export const connected = new Shared(true);
/** Counts the responses with status 401, after which the session is checked. */
export const rejections = new Shared(0);

/**
 * Browsers send the cookie to every port of the host, but storage belongs to the origin. A session requires the key
 * that its login has sent.
 */
function pageKey(): string {
  const name = 'keelson-page-key';
  let key = localStorage.getItem(name);
  if (key === null) {
    key = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
    localStorage.setItem(name, key);
  }
  return key;
}

/** A failed request. The status is 0 if there was no response. */
export class ApiError extends Error {
  constructor(readonly status: number, message: string, readonly body?: unknown) {
    super(message);
  }
}

export interface RequestOptions {
  method?: string;
  /** Sent as JSON, unless it is a string. */
  body?: unknown;
  contentType?: string;
  accept?: string;
  signal?: AbortSignal;
}

/** Returns a successful response, or throws an ApiError. */
export async function send(path: string, options: RequestOptions = {}): Promise<Response> {
  const {method, body, contentType = 'application/json', accept = 'application/json, */*', signal} = options;
  // Other sites cannot send this header, so the server accepts the session cookie only together with it.
  const headers: Record<string, string> = {'X-Keelson-Console': pageKey(), 'Accept': accept};
  if (body !== undefined) {
    headers['Content-Type'] = contentType;
  }
  let response: Response;
  try {
    const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
    response = await fetch(path, {method, headers, body: text, signal, cache: 'no-store'});
  } catch (cause) {
    if (signal?.aborted) {
      throw cause;
    }
    connected.value = false;
    throw new ApiError(0, 'The server cannot be reached.');
  }
  connected.value = true;
  if (response.status === 401 && !path.startsWith('/ui/')) {
    rejections.value++;
  }
  if (!response.ok) {
    throw await errorOf(response);
  }
  return response;
}

const NO_ROUTE = 'This server does not offer this feature. It needs "keelson server" of the current release.';

async function errorOf(response: Response): Promise<ApiError> {
  const text = (await response.text().catch(() => '')).trim() || `The server responded with status ${response.status}.`;
  try {
    const body = JSON.parse(text) as {message?: string; paths?: unknown};
    // The response to an unknown path lists the known ones.
    return new ApiError(response.status, body.message ?? (body.paths ? NO_ROUTE : text), body);
  } catch {
    return new ApiError(response.status, text.slice(0, 1000));
  }
}

export async function request<T>(path: string, options?: RequestOptions): Promise<T> {
  return await (await send(path, options)).json() as T;
}

/** The lines of a streamed response, in the batches in which they arrive. A line is cut off at `maxLength`. */
export async function* lines(response: Response, maxLength = Infinity): AsyncGenerator<string[]> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  try {
    for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
      const complete = (rest + chunk.value).split('\n').map(line => line.slice(0, maxLength));
      rest = complete.pop() ?? '';
      yield complete;
    }
    if (rest) {
      yield [rest];
    }
  } finally {
    reader?.cancel().catch(() => undefined);
  }
}

export function socketUrl(path: string): string {
  return `${location.origin.replace(/^http/, 'ws')}${path}${path.includes('?') ? '&' : '?'}consoleKey=${pageKey()}`;
}

/** Whether the same request may succeed later. */
export function isTransient(error: unknown): boolean {
  return !(error instanceof ApiError) || error.status === 0 || error.status === 429 || error.status >= 500;
}

export function asError(cause: unknown): Error {
  return cause instanceof Error ? cause : new Error(String(cause));
}

/** Resolves after the time, which may be Infinity, or when the signal aborts. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const delay = signal.aborted ? 0 : milliseconds;
    const timer = delay === Infinity ? undefined : setTimeout(end, delay);
    signal.addEventListener('abort', end);
  });
}

/** Resolves once the tab is visible, or when the signal aborts. */
export async function untilVisible(signal: AbortSignal): Promise<void> {
  while (document.hidden && !signal.aborted) {
    await pause(500, signal);
  }
}

/** Milliseconds to wait after this many failures in a row. */
export function backoff(failures: number): number {
  return Math.min(4000, 250 * 2 ** failures) * (0.75 + Math.random() / 2);
}
