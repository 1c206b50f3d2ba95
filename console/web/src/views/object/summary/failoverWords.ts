// What happens to a workload's pod when its machine dies. The server decides it in ReplacementPlan.
import {templateOf, type PodSpec, type Workload} from '../fields';

const STATELESS_KINDS = ['Deployment', 'ReplicaSet', 'ReplicationController'];
const STATELESS_VOLUMES = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI', 'image', 'ephemeral'];
const FAST = 'within about 15 seconds, if another machine confirms the loss and another node fits';
const SLOW = '5 minutes after the node is marked unreachable';

export function requestsFencing(workload: Workload): boolean {
  return templateOf(workload)?.metadata?.annotations?.['keelson.dev/fencing'] === 'true';
}

/** `mode` is the cluster's, if the user may read it. */
export function failoverWords(kind: string, workload: Workload, mode?: string): string {
  const spec = templateOf(workload)?.spec ?? {};
  if (kind === 'DaemonSet' || spec.nodeName) {
    return 'A pod is tied to its node, and is not replaced on another.';
  }
  const hasClaims = workload.spec?.volumeClaimTemplates?.length
    || spec.volumes?.some(volume => volume.persistentVolumeClaim);
  return replacement(kind, workload, spec, mode)
    + (hasClaims ? ' A pod with a local volume cannot start elsewhere until the volume is restored there.' : '');
}

function replacement(kind: string, workload: Workload, spec: PodSpec, mode?: string): string {
  if (requestsFencing(workload)) {
    return 'A pod is stopped and replaced within about 45 seconds, if its node enforces fencing.';
  }
  if (kind === 'StatefulSet') {
    return 'A pod may still be running, so it is not replaced until its node returns, is deleted, or is marked out of'
      + ' service. With fencing, it is replaced within about 45 seconds.';
  }
  const toleration = spec.tolerations?.find(({key, value, effect}) =>
    (!key || key === 'node.kubernetes.io/unreachable') && !value && (!effect || effect === 'NoExecute'));
  if (toleration) {
    return toleration.tolerationSeconds === undefined ? 'A pod is not evicted: it tolerates an unreachable node.'
      : `A pod is evicted when its own toleration of ${toleration.tolerationSeconds} seconds expires.`;
  }
  const stateful = spec.volumes?.find(volume => !STATELESS_VOLUMES.some(type => type in volume));
  const obstacle = !STATELESS_KINDS.includes(kind) ? `to a ${kind}`
    : workload.spec?.strategy?.type === 'Recreate' ? 'with the strategy Recreate'
    : stateful && `because of the volume ${stateful.name}`;
  if (obstacle || mode === 'kubernetes') {
    return `A pod is evicted ${SLOW}.${obstacle ? ` Fast failover does not apply ${obstacle}.` : ''}`;
  }
  return `${mode === 'fast' ? 'A' : 'With fast failover, a'} pod is replaced ${FAST}. Otherwise it is evicted ${SLOW}.`;
}
