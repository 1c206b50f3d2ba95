import {useMemo} from 'preact/hooks';
import {request} from '../../api/http';
import type {Loaded} from '../../api/load';
import {useOptionalRoute} from '../../api/optionalRoute';
import {withQuery} from '../../api/paths';
import type {Change} from '../../api/types';
import {isByController, isCompletion} from '../history/change';

/** Each list has the newest first. */
export interface Recent {
  byPeople: Change[];
  bySystem: Change[];
  /** True if the user may list nothing there. */
  forbidden?: boolean;
}

export const KEPT = 6;
const PAGE = 200;
const LONG_PAGE = 2000;
/** Servers stamp changes with their own clocks, so a later change may have a slightly earlier time. */
const OVERLAP_MILLISECONDS = 10_000;

/** After the first request, only newer changes are requested: the server would scan its whole history each time. */
export function useRecentChanges(namespace: string): Loaded<Recent | null> {
  const known = useMemo(() => ({byPeople: [] as Change[], bySystem: [] as Change[], newest: 0}), [namespace]);
  return useOptionalRoute(withQuery('/keelson/v1/history/changes', {namespace}), 3000, async (path, signal) => {
    const since = known.newest ? new Date(known.newest - OVERLAP_MILLISECONDS).toISOString() : undefined;
    const read = (limit: number): Promise<{changes: Change[]; more: boolean; forbidden?: boolean}> =>
      request(withQuery(path, {since, limit}), {signal});
    let page = await read(PAGE);
    // One command, such as scaling up, can bury itself under the controllers' changes.
    if (page.more && page.changes.every(isByController)) {
      page = await read(LONG_PAGE);
    }
    const {changes, forbidden} = page;
    known.newest = changes[0] ? Date.parse(changes[0].time) : known.newest;
    known.byPeople = merged(changes.filter(change => !isByController(change)), known.byPeople);
    known.bySystem = merged(changes.filter(change => isByController(change) && !isCompletion(change)), known.bySystem);
    return {...known, forbidden};
  });
}

/** The requests overlap, so a change may be in both lists. */
function merged(newer: Change[], older: Change[]): Change[] {
  const distinct = new Map([...newer, ...older].map(change => [`${change.revision} ${change.uid}`, change]));
  return [...distinct.values()].sort((a, b) => Number(b.revision) - Number(a.revision)).slice(0, KEPT);
}
