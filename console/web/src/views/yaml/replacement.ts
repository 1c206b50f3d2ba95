// An edit that the server refuses as an update, but accepts as a new object, has changed an immutable field. This
// holds for every kind, however the refusal is worded.
import {can} from '../../api/access';
import {ApiError, asError, isTransient, pause} from '../../api/http';
import {apiPath} from '../../api/paths';
import type {Kind, KubeObject} from '../../api/types';
import {remove} from '../object/actions/patch';
import {idOf} from '../object/fields';
import {fieldAt, isSame, withField, without, type Path} from './fields';
import {merge} from './merge';
import {readIfExists, write} from './objects';
import {recreated} from './recreated';
import {causesOf} from './rejections';
import {rebased} from './update';

export interface Replacement {
  /** Undefined if the object is already gone. */
  live?: KubeObject;
  wanted: KubeObject;
  /** Why the dry run of the creation has failed. */
  obstacle?: Error;
}

const POLL_MILLISECONDS = 500;

/** The new object that would make a refused edit, if the user may create it. Nothing is written. */
export async function planReplacement(
  kind: Kind, base: KubeObject, edited: KubeObject, refusal: Error,
): Promise<Replacement | undefined> {
  const {namespace, name} = base.metadata;
  if (!(refusal instanceof ApiError) || ![404, 422].includes(refusal.status)
    || !kind.verbs.includes('create') || !await can({verb: 'create', ...kind, namespace})) {
    return undefined;
  }
  const live = await readIfExists(apiPath(kind, namespace, name));
  if (live && (refusal.status === 404 || !await can({verb: 'delete', ...kind, namespace, name}))) {
    return undefined;
  }
  const old = live ?? base;
  const {merged, conflicts} = rebased(kind, base, edited, old);
  if (conflicts.length > 0) {
    return undefined;
  }
  // The merge keeps an assigned field, such as a pod's node, if it is the user who has changed it.
  const wanted = merge(old, merged, unassigned(kind, old, live !== undefined)).merged;
  const plan = {live, wanted: withField(wanted, ['metadata', 'namespace'], wanted.metadata.namespace || namespace)};
  const obstacle = await validate(kind, plan).then(() => undefined, asError);
  const isSimplyInvalid = live && obstacle
    && causesOf(refusal).every(({field}) => causesOf(obstacle).some(cause => cause.field === field));
  return isSimplyInvalid ? undefined : {...plan, obstacle};
}

/** The owners of a deleted object may be gone too, and the garbage collector would then delete the new one. */
function unassigned(kind: Kind, object: KubeObject, keepsOwners = true): KubeObject {
  const owners = keepsOwners ? object.metadata.ownerReferences ?? [] : [];
  return recreated(object, owners, kind.subresources.includes('status'));
}

/** The server checks the name last, so "already exists" means that validation and admission have passed. */
async function validate(kind: Kind, {live, wanted}: Replacement): Promise<void> {
  const trial = live && idOf(kind) === 'services' ? withoutNodePortsOf(live, wanted) : wanted;
  try {
    await write('POST', apiPath(kind, wanted.metadata.namespace), trial, true);
  } catch (cause) {
    if (!(live && cause instanceof ApiError && fieldAt(cause.body, ['reason']) === 'AlreadyExists')) {
      throw cause;
    }
  }
}

/** The old Service holds its node ports until it is deleted. */
function withoutNodePortsOf(live: KubeObject, wanted: KubeObject): KubeObject {
  const [ports, health] = [['spec', 'ports'], ['spec', 'healthCheckNodePort']];
  const portsOf = (service: KubeObject): unknown[] => fieldAt(service, ports) as unknown[] | undefined ?? [];
  if (!['NodePort', 'LoadBalancer'].includes(String(fieldAt(wanted, ['spec', 'type'])))) {
    return wanted;
  }
  const held = [fieldAt(live, health), ...portsOf(live).map(port => fieldAt(port, ['nodePort']))];
  const freed = <T>(value: T, path: Path): T => held.includes(fieldAt(value, path)) ? without(value, [path]) : value;
  return withField(freed(wanted, health), ports, portsOf(wanted).map(port => freed(port, ['nodePort'])));
}

/**
 * Deletes the old object, waits until it is gone, and creates the new one. After a failure, another call continues.
 * `report` gets the old object once its deletion is requested, and for as long as it remains.
 */
export async function replace(
  kind: Kind, {live: reviewed, wanted}: Replacement, signal: AbortSignal, report: (old: KubeObject) => void,
): Promise<void> {
  const {namespace, name} = wanted.metadata;
  const path = apiPath(kind, namespace, name);
  let old = await readIfExists(path, signal);
  if (old) {
    if (!reviewed || old.metadata.uid !== reviewed.metadata.uid
      || !(old.metadata.deletionTimestamp || isSame(unassigned(kind, old), unassigned(kind, reviewed)))) {
      throw new Error(`${kind.kind} ${name} has changed since the review. Cancel, and review your changes again.`);
    }
    await validate(kind, {live: old, wanted});
    signal.throwIfAborted();
    await remove(kind, old);
  }
  while (old && old.metadata.uid === reviewed?.metadata.uid) {
    const last: KubeObject = old;
    report(last);
    await pause(POLL_MILLISECONDS, signal);
    old = await readIfExists(path, signal).catch((cause: unknown) => isTransient(cause) ? last : Promise.reject(cause));
    signal.throwIfAborted();
  }
  await write('POST', apiPath(kind, namespace), wanted, false);
}
