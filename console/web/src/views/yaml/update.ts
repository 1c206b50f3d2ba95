import {ApiError} from '../../api/http';
import {apiPath} from '../../api/paths';
import type {Kind, KubeObject} from '../../api/types';
import {BOOKKEEPING, STATUS, fieldAt, isSame, withFieldsOf} from './fields';
import {merge, type Conflict} from './merge';
import {read, write, type Written} from './objects';

/** Somebody else's change stands in the way of an edit. */
export interface Collision {
  live: KubeObject;
  /** The live object with the edit, which would overwrite the other change. */
  merged: KubeObject;
  conflicts: Conflict[];
}

export type Updated = Written & {live: KubeObject};

const ATTEMPTS = 8;
const UID = ['metadata', 'uid'];

/** The live object with the changes from `base` to `edited`. */
export function rebased(kind: Kind, base: KubeObject, edited: KubeObject, live: KubeObject): Omit<Collision, 'live'> {
  const owned = [...BOOKKEEPING, UID, ...kind.subresources.includes('status') ? [STATUS] : []];
  const {merged, conflicts} = merge(withFieldsOf(base, live, owned), withFieldsOf(edited, live, owned), live);
  if (live.metadata.uid !== base.metadata.uid) {
    conflicts.unshift({field: UID.join('.'), mine: base.metadata.uid, theirs: live.metadata.uid});
  }
  return {merged, conflicts};
}

/**
 * Makes the changes from `base` to `edited` on the live object. What others have changed since `base` is kept; if they
 * changed the same field, nothing is written.
 */
export async function update(
  kind: Kind, base: KubeObject, edited: KubeObject, dryRun: boolean,
): Promise<Updated | Collision> {
  const path = apiPath(kind, base.metadata.namespace, base.metadata.name);
  const ignoresStatus = kind.subresources.includes('status');
  for (let attempt = 1; ; attempt++) {
    const live = await read(path);
    const {merged, conflicts} = rebased(kind, base, edited, live);
    if (conflicts.length > 0) {
      return {live, merged, conflicts};
    }
    try {
      // The live resourceVersion makes this fail if there has been yet another change.
      const {result, warnings} = await write('PUT', path, merged, dryRun);
      if (ignoresStatus && edited.status !== undefined && !isSame(edited.status, base.status)) {
        warnings.push('Your changes to the status are ignored: the controller of the object sets it.');
      }
      return {live, result, warnings};
    } catch (cause) {
      const isStale = cause instanceof ApiError && fieldAt(cause.body, ['reason']) === 'Conflict';
      if (!isStale || attempt === ATTEMPTS) {
        throw cause;
      }
    }
  }
}
