import {withQuery, type Parameters} from '../api/paths';

interface Named {
  group: string;
  resource: string;
}

/** Stands for the core group, whose name is empty, in the console's URLs. */
export const CORE = 'core';

export function listLink({group, resource}: Named, namespace?: string, parameters?: Parameters): string {
  return withQuery(`/ui/r/${encodeURIComponent(group || CORE)}/${encodeURIComponent(resource)}`,
    {namespace, ...parameters});
}

export function objectLink(of: Named, namespace: string | undefined, name: string, parameters?: Parameters): string {
  return withQuery(`${listLink(of)}/${encodeURIComponent(name)}`, {namespace, ...parameters});
}
