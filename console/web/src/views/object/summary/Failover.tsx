import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import {useOptionalRoute} from '../../../api/optionalRoute';
import {controllerOf} from '../../../api/owners';
import type {KubeObject} from '../../../api/types';
import {Badge, Card, Facts} from '../../../ui/layout';
import {complaintOf} from '../../overview/nodes';
import type {Node, Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {failoverWords, requestsFencing} from './failoverWords';
import {Link} from './Link';
import {useReadableObject} from './readable';

interface Lease extends KubeObject {
  spec?: {renewTime?: string};
}

const LEASES = {group: 'coordination.k8s.io', version: 'v1', resource: 'leases'};
const STATUS = '/keelson/v1/status';
const MODES: Record<string, string> = {
  fast: 'Fast failover', kubernetes: "Kubernetes' timing", mixed: 'Differs between servers',
};
const STATES: Record<string, string> = {Fenced: 'Fenced', MachineLost: 'Machine lost', NotReady: 'Not ready'};

export function WorkloadFailover({kind, object}: ObjectTabProps): JSX.Element | null {
  const mode = useMode();
  const workload = object as Workload;
  // For a Deployment's ReplicaSet, it depends on the Deployment's strategy.
  return controllerOf(object)?.kind === 'Deployment' ? null : <Card title="Failover">
    <Facts entries={[
      ['If a machine dies', failoverWords(kind.kind, workload, mode)],
      ['Fencing', requestsFencing(workload) ? 'Requested. Its pods also stop while the cluster refuses writes.'
        : <>Off. The annotation <code>keelson.dev/fencing: "true"</code> in the pod template requests it.</>],
      ['Cluster mode', MODES[mode]],
    ]} />
  </Card>;
}

export function NodeFailover({object}: ObjectTabProps): JSX.Element {
  const node = object as Node;
  const {name, annotations = {}} = node.metadata;
  const mode = useMode();
  const lease = useReadableObject<Lease>(LEASES, 'kube-node-lease', name);
  const {reason = '', message} = complaintOf(node) ?? {};
  const state = STATES[reason];
  const volumes = reason === 'Fenced' && annotations['keelson.dev/fenced-volumes'];
  return <Card title="Failover">
    <Facts entries={[
      ['State', state ? <><Badge tone="bad">{state}</Badge> {message}</> : <Badge tone="good">Responding</Badge>],
      ['Cluster mode', MODES[mode]],
      ['Fast failover', mode !== 'kubernetes' && support(node)],
      ['Fencing', reason === 'Fenced' ? 'Its lease is revoked. No pod is scheduled here until it returns.'
        : lease && (enforcesFencing(lease) ? 'Enforced for the pods that request it' : 'Not active')],
      ['Volumes free to detach', volumes && volumes.split(',').map(volume =>
        <div><Link kind="PersistentVolume" name={volume} /></div>)],
    ]} />
  </Card>;
}

/** Empty without the permission. It changes only when servers restart, so it is rarely requested. */
function useMode(): string {
  const path = useCan({verb: 'get', path: STATUS}) ? `${STATUS}?findings=true` : undefined;
  return useOptionalRoute<{failover?: string}>(path, 300_000).data?.failover ?? '';
}

/** The annotation stays when an older agent or a kubelet takes over, so it names the version that has set it. */
function support({metadata: {annotations = {}}, status}: Node): string {
  const version = annotations['keelson.dev/failover-agent'];
  if (!version || version !== status?.nodeInfo?.kubeletVersion) {
    return 'Not supported by its agent';
  }
  return annotations['keelson.dev/behind-nat'] ? 'Not possible behind NAT' : 'Supported by its agent';
}

/** The annotation applies only to the renewal that it names. */
function enforcesFencing({metadata, spec}: Lease): boolean {
  return !!spec?.renewTime && metadata.annotations?.['keelson.dev/fencing-enforced'] === spec.renewTime;
}
