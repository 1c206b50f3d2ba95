import {ApiError, send} from '../../api/http';
import {withQuery, type Parameters} from '../../api/paths';
import {ROUTES} from './api';
import type {Change, Source} from './changes';

export interface V2Node {
  /** The root has none. */
  key?: string;
  dir?: boolean;
  value?: string;
  ttl?: number;
  expiration?: string;
  createdIndex?: number;
  modifiedIndex?: number;
  nodes?: V2Node[];
}

/** The v2 API has no paging, so the response for a directory is read only up to about this length. */
const LISTING_CHARACTERS_MAX = 2_000_000;
const REMOVALS = ['delete', 'expire', 'compareAndDelete'];

function route(verb: string, key: string, query: Parameters = {}): string {
  const segments = key.split('/').filter(Boolean);
  // The browser would resolve them, and so call another route.
  if (segments.some(segment => segment === '.' || segment === '..')) {
    throw new ApiError(400, 'A v2 key cannot have "." or ".." as a segment.');
  }
  return withQuery(`${verb}/${segments.map(encodeURIComponent).join('/')}`, query);
}

/** The v2 API puts the details of an error into "cause". */
async function post(path: string, body: string, signal?: AbortSignal): Promise<Response> {
  try {
    return await send(ROUTES + path, {method: 'POST', body, contentType: 'application/x-www-form-urlencoded', signal});
  } catch (error) {
    const {errorCode, cause} =
      (error instanceof ApiError ? error.body ?? {} : {}) as {errorCode?: number; cause?: string};
    if (!(error instanceof ApiError) || errorCode === undefined) {
      throw error;
    }
    const explanations: Record<number, string> = {
      101: 'Nothing was changed, because the key has changed since you opened it.',
      110: 'The v2 API has its own users, and the console has the permissions of its role "guest".',
    };
    throw new ApiError(error.status, explanations[errorCode] ?? `${error.message}: ${cause}`);
  }
}

/** `isPartial` if a directory has more children than the node lists. */
export async function getNode(key: string, signal: AbortSignal): Promise<{node: V2Node; isPartial: boolean}> {
  const response = await post(route('read/v2/get', key, {sorted: true}), '', signal);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let [text, isPartial] = ['', false];
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    text += chunk.value;
    // Quotes within strings are escaped, so this text occurs only between two children.
    const end = text.length > LISTING_CHARACTERS_MAX ? text.lastIndexOf(',{"key":') : -1;
    if (end >= 0) {
      [text, isPartial] = [`${text.slice(0, end)}]}}`, true];
      await reader?.cancel();
    }
  }
  return {node: (JSON.parse(text) as {node: V2Node}).node, isPartial};
}

export async function putNode(key: string, value: string | undefined, query: Parameters): Promise<void> {
  await post(route('write/v2/put', key, query), value === undefined ? '' : String(new URLSearchParams({value})));
}

export async function deleteNode({key = '', dir, modifiedIndex}: V2Node): Promise<void> {
  await post(route('write/v2/delete', key, dir ? {recursive: true} : {prevIndex: modifiedIndex}), '');
}

export function parentOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/'));
}

export function nodeSource(directory: string): Source {
  return {route: route('read/v2/get', directory, {wait: true, stream: true, recursive: true}), body: '', parse};
}

function parse(line: string): Change[] {
  const {action, node: {key = '', dir, modifiedIndex}} = JSON.parse(line) as {action: string; node: V2Node};
  const href = withQuery('/ui/store/v2', dir ? {directory: key} : {directory: parentOf(key), key});
  return [{key, action, removed: REMOVALS.includes(action), position: String(modifiedIndex), href}];
}
