import {useEffect, useMemo, useState} from 'preact/hooks';
import {can} from '../../api/access';
import {concurrently} from '../../api/concurrently';
import {listNames} from '../../api/names';
import type {Kind} from '../../api/types';
import {objectHit, type Hit} from './hits';

/** What has been read of one kind. */
export interface Listed {
  kind: Kind;
  hits: Hit[];
  outcome: 'complete' | 'cut' | 'failed';
}

/** Reads the names of these kinds' objects once. The result grows as they arrive, and is in the order of the kinds. */
export function useObjects(kinds: Kind[], namespace: string, limit: number): Listed[] {
  const key = JSON.stringify([kinds, namespace, limit]);
  const [state, setState] = useState<{key: string; listed: Listed[]}>();
  useEffect(() => {
    const abort = new AbortController();
    const listed: Listed[] = [];
    concurrently([...kinds.entries()], abort.signal, async ([index, kind]) => {
      listed[index] = await list(kind, namespace, limit, abort.signal)
        .catch((): Listed => ({kind, hits: [], outcome: 'failed'}));
      abort.signal.throwIfAborted();
      setState({key, listed: listed.filter(Boolean)});
    }).catch(() => undefined); // It fails only when it is aborted.
    return () => abort.abort();
  }, [key]);
  return useMemo(() => state?.key === key ? state.listed : [], [state, key]);
}

/** Reads all namespaces if the user may. The objects of the chosen one are not crowded out by the others. */
async function list(kind: Kind, chosen: string, limit: number, signal: AbortSignal): Promise<Listed> {
  const scope = kind.namespaced && !await can({verb: 'list', ...kind}) ? chosen : '';
  const {items, more} = await listNames(kind, scope, limit, signal);
  if (more && kind.namespaced && scope !== chosen) {
    items.push(...(await listNames(kind, chosen, limit, signal)).items);
  }
  return {kind, hits: items.map(item => objectHit(kind, item, chosen)), outcome: more ? 'cut' : 'complete'};
}
