import {ApiError, asError, isTransient, pause, request, send} from '../../../api/http';
import {apiPath, core, withQuery} from '../../../api/paths';
import {hasFinished, type Pod} from '../fields';

export interface Progress {
  pod: Pod;
  state: 'Waiting' | 'Blocked' | 'Terminating' | 'Evicted';
  /** Why the eviction was refused. */
  message?: string;
}

const PODS = core('pods');
const RETRY_MILLISECONDS = 1000;

export async function podsOn(node: string, signal: AbortSignal): Promise<Pod[]> {
  const path = withQuery(apiPath(PODS), {fieldSelector: `spec.nodeName=${node}`});
  return (await request<{items: Pod[] | null}>(path, {signal})).items ?? [];
}

/** The pods of DaemonSets and mirror pods would come back at once. */
export function stays(pod: Pod): boolean {
  const {annotations = {}, ownerReferences = []} = pod.metadata;
  return 'kubernetes.io/config.mirror' in annotations
    || (!hasFinished(pod) && ownerReferences.some(({kind, controller}) => controller && kind === 'DaemonSet'));
}

/** What an eviction of this pod loses. kubectl drain needs --force or --delete-emptydir-data for it. */
export function lossesOf(pod: Pod): string[] {
  return hasFinished(pod) || pod.metadata.deletionTimestamp ? [] : [
    ...pod.metadata.ownerReferences?.some(({controller}) => controller) ? [] : ['No controller replaces it'],
    ...pod.spec?.volumes?.some(({emptyDir}) => emptyDir) ? ['Its emptyDir data is lost'] : [],
  ];
}

/**
 * Evicts the pods of a cordoned node, and returns when they are gone. An eviction that a disruption budget refuses
 * is retried until the signal aborts. `confirmed`: the pods that the user has seen.
 */
export async function evictAll(
  node: string, confirmed: Pod[], signal: AbortSignal, report: (progress: Progress[]) => void,
): Promise<void> {
  const progress = new Map(confirmed.map(pod => [pod.metadata.uid, {pod, state: 'Waiting'} as Progress]));
  for (; ; await pause(RETRY_MILLISECONDS, signal)) {
    signal.throwIfAborted();
    const pods = await remaining(node, signal);
    if (!pods) {
      continue;
    }
    const unseen = pods.find(pod => !progress.has(pod.metadata.uid) && lossesOf(pod).length > 0);
    if (unseen) {
      throw new Error(`Pod ${unseen.metadata.namespace}/${unseen.metadata.name} has come to the node meanwhile. `
        + `${lossesOf(unseen).join('. ')}. Check the list, and drain again.`);
    }
    const present = new Set(pods.map(pod => pod.metadata.uid));
    progress.forEach(({pod}, uid) => present.has(uid) || progress.set(uid, {pod, state: 'Evicted'}));
    for (const pod of pods) {
      progress.set(pod.metadata.uid,
        pod.metadata.deletionTimestamp ? {pod, state: 'Terminating'} : await evict(pod, signal));
      report([...progress.values()]);
    }
    if (pods.length === 0) {
      return;
    }
  }
}

/** Undefined while the server is unavailable. */
async function remaining(node: string, signal: AbortSignal): Promise<Pod[] | undefined> {
  try {
    return (await podsOn(node, signal)).filter(pod => !stays(pod));
  } catch (cause) {
    if (isTransient(cause)) {
      return undefined;
    }
    throw cause;
  }
}

async function evict(pod: Pod, signal: AbortSignal): Promise<Progress> {
  const {name, namespace, uid} = pod.metadata;
  // A StatefulSet may have created a pod of this name on another node meanwhile.
  const deleteOptions = {preconditions: {uid}};
  const body = {apiVersion: 'policy/v1', kind: 'Eviction', metadata: {name, namespace}, deleteOptions};
  try {
    await send(apiPath(PODS, namespace, name, 'eviction'), {method: 'POST', body, signal});
    return {pod, state: 'Terminating'};
  } catch (cause) {
    signal.throwIfAborted();
    // After 404 or 409, the next list tells whether the pod is gone. No other refusal stops the remaining evictions.
    return cause instanceof ApiError && [404, 409].includes(cause.status)
      ? {pod, state: 'Waiting'} : {pod, state: 'Blocked', message: asError(cause).message};
  }
}
