// Related objects, which a summary shows only if the user may read them.
import {useCan} from '../../../api/access';
import {find, useLiveList, type Selection} from '../../../api/live';
import {useLoad, type Loaded} from '../../../api/load';
import {apiPath} from '../../../api/paths';
import type {KubeObject, Resource} from '../../../api/types';

const PERIOD = 3000;

/** Null if the user may not list them, and undefined until that is known. */
export function useReadableList<T extends KubeObject>(
  of: Resource | undefined, selection: Selection = {},
): Loaded<T[]> | null | undefined {
  const mayList = useCan(of && {verb: 'list', ...of, namespace: selection.namespace});
  const live = useLiveList<T>(mayList ? of : undefined, selection);
  return mayList ? live : mayList === false ? null : undefined;
}

/** Null if it does not exist, and undefined if that is not known. */
export function useReadableObject<T>(of: Resource, namespace?: string, name?: string): T | null | undefined {
  const mayGet = useCan(name ? {verb: 'get', ...of, namespace, name} : undefined);
  const path = mayGet ? apiPath(of, namespace, name) : undefined;
  return useLoad(async signal => path ? await find<T>(path, signal) : undefined, [path], path ? PERIOD : undefined)
    .data;
}
