import {kindOf} from '../../api/discovery';
import {ApiError} from '../../api/http';
import {apiPath} from '../../api/paths';
import type {Change, Kind, KubeObject, OwnerReference} from '../../api/types';
import {readIfExists, write, type Written} from '../yaml/objects';
import {update} from '../yaml/update';
import {objectAt} from './queries';
import {recreated, reverted} from './restored';

export interface Restoration {
  /** Undefined if the object is created again. */
  live?: KubeObject;
  wanted: KubeObject;
  /** What the user should know before confirming. */
  notes: string[];
  run: (dryRun: boolean) => Promise<Written>;
}

export async function prepare(preferred: Kind, version: Change, signal: AbortSignal): Promise<Restoration> {
  const old = await objectAt(version, signal);
  const kind = {...preferred, version: old.apiVersion?.split('/').at(-1) ?? preferred.version};
  const hasStatus = kind.subresources.includes('status');
  const live = await readIfExists(apiPath(kind, version.namespace, version.name), signal);
  if (live) {
    const wanted = reverted(old, live, hasStatus);
    const notes = live.metadata.deletionTimestamp ? ['The object is being deleted. A restore does not stop that.'] : [];
    return {live, wanted, notes, async run(dryRun) {
      const result = await update(kind, live, wanted, dryRun);
      if ('conflicts' in result) {
        const fields = result.conflicts.map(conflict => conflict.field).join(', ');
        throw new Error(`Somebody else has just changed ${fields}. Nothing was written; cancel and review again.`);
      }
      return result;
    }};
  }
  const owners = old.metadata.ownerReferences ?? [];
  const exist = await Promise.all(owners.map(owner => exists(owner, version.namespace, signal)));
  const wanted = recreated(old, owners.filter((_, index) => exist[index]), hasStatus);
  const notes = owners.map(({kind, name}, index) => exist[index]
    ? `Its owner, ${kind} ${name}, may have replaced it already, and may then delete one of the two.`
    : `Its owner, ${kind} ${name}, is gone or cannot be read, so the reference to it is removed.`);
  if (kind.group === '' && ['namespaces', 'persistentvolumeclaims'].includes(kind.resource)) {
    notes.push(`Only the ${kind.kind} itself is restored, not what it contained.`);
  }
  return {wanted, notes, run: dryRun => write('POST', apiPath(kind, version.namespace), wanted, dryRun)};
}

/** The garbage collector would delete an object whose owner is gone, or has another UID. */
async function exists(owner: OwnerReference, namespace: string, signal: AbortSignal): Promise<boolean> {
  const kind = kindOf(owner);
  const found = kind && await readIfExists(apiPath(kind, kind.namespaced ? namespace : undefined, owner.name), signal)
    .catch((cause: unknown) => cause instanceof ApiError && cause.status === 403 ? undefined : Promise.reject(cause));
  return found?.metadata.uid === owner.uid && !found.metadata.deletionTimestamp;
}
