// The API cannot tell a user in which namespaces they have permissions, so the likely ones are tried.
import {can, useCan} from '../api/access';
import {useLoad} from '../api/load';
import {listNames} from '../api/names';
import {core} from '../api/paths';
import {useSession} from '../api/session';

const LIST_PODS = {verb: 'list', ...core('pods')};
const MOST_REMEMBERED = 10;
const MOST_LISTED = 100;

/** Whether the user may not list the pods of this namespace, or else of the whole cluster. False until it is known. */
export function useIsExcluded(namespace?: string): boolean {
  return useCan({...LIST_PODS, namespace}) === false;
}

interface Confinement {
  /** Namespaces in which the user may list pods, the most recently used first. */
  usable: string[];
  /** The namespace to show if the URL names none. */
  home: string;
}

/** Undefined for a user who may see all namespaces, and until it is known. */
export function useConfinement(current: string): Confinement | undefined {
  const user = useSession().user?.name ?? '';
  const isConfined = useIsExcluded();
  return useLoad(async signal => isConfined ? await explore(user, current, signal) : undefined,
    [isConfined, user, current]).data;
}

async function explore(user: string, current: string, signal: AbortSignal): Promise<Confinement> {
  const key = `keelson-namespaces-${user}`;
  const own = /^system:serviceaccount:([^:]+):/.exec(user)?.[1] ?? 'default';
  let usable = await usableOf([current, ...localStorage.getItem(key)?.split(',') ?? [], own, 'default']);
  if (usable.length === 0 && await can({verb: 'list', ...core('namespaces')})) {
    usable = await usableOf((await listNames(core('namespaces'), '', MOST_LISTED, signal)).items.map(({name}) => name));
  }
  signal.throwIfAborted();
  localStorage.setItem(key, usable.slice(0, MOST_REMEMBERED).join());
  return {usable, home: usable[0] ?? own};
}

async function usableOf(candidates: string[]): Promise<string[]> {
  const names = [...new Set(candidates)].filter(Boolean);
  const allowed = await Promise.all(names.map(namespace => can({...LIST_PODS, namespace})));
  return names.filter((_, index) => allowed[index]);
}
