import './summary.css';
import type {ComponentType, JSX} from 'preact';
import {Notice} from '../../../ui/states';
import {ObjectFindings} from '../../findings/ObjectFindings';
import {idOf} from '../fields';
import type {ObjectTabProps} from '../props';
import {Autoscaler} from './Autoscaler';
import {Conditions} from './Conditions';
import {Containers} from './Containers';
import {CronJob} from './CronJob';
import {Data} from './Data';
import {Details} from './Details';
import {DisruptionBudget} from './DisruptionBudget';
import {Events} from './Events';
import {NodeFailover, WorkloadFailover} from './Failover';
import {FieldTree} from './FieldTree';
import {Ingress} from './Ingress';
import {Labels} from './Labels';
import {NetworkPolicy} from './NetworkPolicy';
import {NodeCapacity} from './NodeCapacity';
import {NodeUpgrade} from './NodeUpgrade';
import {NodePods, ServicePods, WorkloadPods} from './PodTable';
import {Ports} from './Ports';
import {Quota} from './Quota';
import {Relations} from './Relations';
import {Binding, Role} from './Roles';
import {ServiceAccount} from './ServiceAccount';
import {ClaimStorage, VolumeStorage} from './Storage';
import {StorageClass} from './StorageClass';
import {PodUsage, WorkloadUsage} from './Usage';
import {UsedBy} from './UsedBy';
import {ClassVolumes, NodeVolumes} from './VolumeTable';

const WORKLOAD = [WorkloadUsage, WorkloadPods, Containers, WorkloadFailover];

/** What is shown of a kind besides what all kinds have. Any other kind shows its fields. */
const SECTIONS: Record<string, ComponentType<ObjectTabProps>[]> = {
  'pods': [PodUsage, Containers],
  'deployments.apps': WORKLOAD,
  'statefulsets.apps': WORKLOAD,
  'daemonsets.apps': WORKLOAD,
  'replicasets.apps': WORKLOAD,
  'replicationcontrollers': WORKLOAD,
  'jobs.batch': WORKLOAD,
  'cronjobs.batch': [CronJob, Containers, WorkloadFailover],
  'nodes': [NodeCapacity, NodeFailover, NodePods, NodeVolumes],
  'services': [Ports, ServicePods],
  'ingresses.networking.k8s.io': [Ingress],
  'networkpolicies.networking.k8s.io': [NetworkPolicy],
  'configmaps': [Data, UsedBy],
  'secrets': [Data, UsedBy],
  'persistentvolumeclaims': [ClaimStorage],
  'persistentvolumes': [VolumeStorage],
  'storageclasses.storage.k8s.io': [StorageClass, ClassVolumes],
  'serviceaccounts': [ServiceAccount, UsedBy],
  'roles.rbac.authorization.k8s.io': [Role],
  'clusterroles.rbac.authorization.k8s.io': [Role],
  'rolebindings.rbac.authorization.k8s.io': [Binding],
  'clusterrolebindings.rbac.authorization.k8s.io': [Binding],
  'resourcequotas': [Quota],
  'poddisruptionbudgets.policy': [DisruptionBudget],
  'horizontalpodautoscalers.autoscaling': [Autoscaler],
};

export default function SummaryTab(props: ObjectTabProps): JSX.Element {
  const {uid, deletionTimestamp, finalizers} = props.object.metadata;
  // Another object of the same name must not inherit revealed values.
  return <div class="stack summary" key={uid}>
    <ObjectFindings {...props} />
    {deletionTimestamp && <Notice tone="neutral" title={`This ${props.kind.kind} is being deleted`}>
      {!!finalizers?.length && `It is waiting for these finalizers: ${finalizers.join(', ')}.`}
    </Notice>}
    {idOf(props.kind) === 'nodes' && <NodeUpgrade {...props} />}
    <Details {...props} />
    {(SECTIONS[idOf(props.kind)] ?? [FieldTree]).map((Section, index) => <Section key={index} {...props} />)}
    <div class="columns"><Relations {...props} /><Labels {...props} /></div>
    <Conditions {...props} />
    <Events {...props} />
  </div>;
}
