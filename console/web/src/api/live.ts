import {useEffect, useState} from 'preact/hooks';
import {ApiError, request} from './http';
import {useLoad, type Loaded} from './load';
import {apiPath, withQuery} from './paths';
import type {KubeObject, Resource} from './types';
import {follow, type Page} from './watch';

export interface Selection {
  namespace?: string;
  labelSelector?: string;
  fieldSelector?: string;
}

type ListPage<T> = Page & {apiVersion?: string; kind?: string; items: T[] | null};

/** A busy collection is rendered at most this often, in milliseconds. */
const RENDER_PERIOD = 100;

/** The objects of a resource, kept current by a watch. Without a resource, nothing is requested. */
export function useLiveList<T extends KubeObject>(of: Resource | undefined, selection: Selection = {}): Loaded<T[]> {
  const {namespace, ...selectors} = selection;
  const path = of && withQuery(apiPath(of, namespace), selectors);
  const [state, setState] = useState<Loaded<T[]> & {path?: string}>({});
  useEffect(() => {
    const abort = new AbortController();
    if (path) {
      void followObjects<T>(path, abort.signal, next => setState({...next, path}));
    }
    return () => abort.abort();
  }, [path]);
  return state.path === path ? state : {};
}

function followObjects<T extends KubeObject>(
  path: string, signal: AbortSignal, report: (state: Loaded<T[]>) => void,
): Promise<void> {
  const objects = new Map<string, T>();
  const key = ({metadata}: T): string => `${metadata.namespace}/${metadata.name}`;
  let data: T[] | undefined;
  let timer: number | undefined;
  return follow<ListPage<T>, T>(path, {
    page({apiVersion, kind, items}, isFirst) {
      if (isFirst) {
        clearTimeout(timer);
        timer = undefined;
        objects.clear();
      }
      // The items of a list have no type of their own.
      items?.forEach(item => objects.set(key(item), {apiVersion, kind: kind?.replace(/List$/, ''), ...item}));
    },
    event: (type, object) => void (type === 'DELETED' ? objects.delete(key(object)) : objects.set(key(object), object)),
    flush(complete) {
      if (complete) {
        timer ??= setTimeout(() => {
          timer = undefined;
          data = [...objects.values()];
          if (!signal.aborted) {
            report({data});
          }
        }, data ? RENDER_PERIOD : 0);
      }
    },
    fail: error => report({data, error}),
  }, signal);
}

/** One object, kept current. The data is null if it does not exist. */
export function useLiveObject<T extends KubeObject>(
  of: Resource, namespace: string | undefined, name: string,
): Loaded<T | null> {
  const listed = useLiveList<T>(of, {namespace, fieldSelector: `metadata.name=${name.replace(/[\\,=]/g, '\\$&')}`});
  // A user may have the permission to get an object, but not to list it.
  const polls = listed.error instanceof ApiError && [403, 405].includes(listed.error.status);
  const path = apiPath(of, namespace, name);
  const polled = useLoad(async signal => polls ? await find<T>(path, signal) : undefined, [path, polls],
    polls ? 3000 : undefined);
  return polls ? polled : {data: listed.data && (listed.data[0] ?? null), error: listed.error};
}

/** The object at an API path, or null. */
export async function find<T>(path: string, signal?: AbortSignal): Promise<T | null> {
  try {
    return await request<T>(path, {signal});
  } catch (cause) {
    if (cause instanceof ApiError && cause.status === 404) {
      return null;
    }
    throw cause;
  }
}
