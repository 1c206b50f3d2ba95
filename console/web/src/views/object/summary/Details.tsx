import type {ComponentChildren, JSX} from 'preact';
import {kindOf} from '../../../api/discovery';
import {controllerOf} from '../../../api/owners';
import {core} from '../../../api/paths';
import {listLink} from '../../../app/links';
import {Age} from '../../../ui/Age';
import {Card, Facts} from '../../../ui/layout';
import {Cell} from '../../list/Cell';
import {idOf, pairs, type Node, type Pod, type Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {useServerRow} from '../serverRow';
import {VolumeSource} from './containerSettings';
import {KindLink, Link} from './Link';

type Fact = [string, ComponentChildren];

/** Columns that the page shows elsewhere. */
const REPEATED = new Set(['Name', 'Age', 'Created At', 'Containers', 'Images']);
const REPEATED_BY_KIND: Record<string, string[]> = {
  'cronjobs.batch': ['Schedule', 'Timezone', 'Suspend', 'Last Schedule'],
  'persistentvolumeclaims': ['Volume', 'StorageClass'],
  'persistentvolumes': ['Claim', 'StorageClass', 'Reclaim Policy'],
  'storageclasses.storage.k8s.io': ['ReclaimPolicy', 'VolumeBindingMode', 'AllowVolumeExpansion'],
  'rolebindings.rbac.authorization.k8s.io': ['Role', 'Users', 'Groups', 'ServiceAccounts'],
  'clusterrolebindings.rbac.authorization.k8s.io': ['Role', 'Users', 'Groups', 'ServiceAccounts'],
  'resourcequotas': ['Request', 'Limit'],
  'poddisruptionbudgets.policy': ['Min Available', 'Max Unavailable', 'Allowed Disruptions'],
  'horizontalpodautoscalers.autoscaling': ['Reference', 'Targets', 'MinPods', 'MaxPods', 'Replicas'],
};

const FURTHER: Record<string, (props: ObjectTabProps) => Fact[]> = {
  'pods': podFacts,
  'nodes': nodeFacts,
  'namespaces': ({object}) => [['Contents', <a href={listLink(core('pods'), object.metadata.name)}>Pods</a>]],
  'deployments.apps': workloadFacts,
  'statefulsets.apps': workloadFacts,
  'daemonsets.apps': workloadFacts,
};

/** The columns of the server's wide table, which exist for every kind, and further facts of common kinds. */
export function Details({kind, object}: ObjectTabProps): JSX.Element {
  const {columns = [], rows: [row] = []} = useServerRow(kind, object) ?? {};
  const {namespace, creationTimestamp, uid} = object.metadata;
  const owner = controllerOf(object);
  const ownerKind = owner && kindOf(owner);
  const cells = columns.map((column, index): Fact => {
    const text = row?.cells[index];
    const isShown = row && text && text !== '<none>' && text !== '<unset>' && !REPEATED.has(column.name)
      && !REPEATED_BY_KIND[idOf(kind)]?.includes(column.name);
    return [column.name, isShown && <Cell column={column} text={text} row={row} />];
  });
  return <Card title="Details">
    <Facts entries={[
      ...cells,
      ...FURTHER[idOf(kind)]?.({kind, object}) ?? [],
      ['Controlled by', ownerKind &&
        <KindLink group={ownerKind.group} kind={owner.kind} namespace={namespace} name={owner.name} />],
      ['Created', creationTimestamp && <Age time={creationTimestamp} suffix=" ago" />],
      ['UID', uid && <span class="mono muted">{uid}</span>],
    ]} />
  </Card>;
}

function podFacts(props: ObjectTabProps): Fact[] {
  const {metadata: {namespace, annotations}, spec = {}, status} = props.object as Pod;
  const account = spec.serviceAccountName;
  const isEnforced = status?.conditions?.find(({type}) => type === 'keelson.dev/FencingEnforced')?.status === 'True';
  return [
    ['Message', status?.message],
    ['Service account', account && <Link kind="ServiceAccount" namespace={namespace} name={account} />],
    ['Pull secrets', spec.imagePullSecrets?.map(({name}) =>
      <div><Link kind="Secret" namespace={namespace} name={name} /></div>)],
    ['QoS class', status?.qosClass],
    ['Priority class', spec.priorityClassName],
    ['Restart policy', spec.restartPolicy],
    ['Fencing', annotations?.['keelson.dev/fencing'] === 'true'
      && (isEnforced ? 'Enforced by its node' : 'Requested, but not enforced')],
    ['Node selector', pairs(spec.nodeSelector).join(', ')],
    ['Volumes', spec.volumes?.map(volume =>
      <div key={volume.name}>{volume.name}: <VolumeSource name={volume.name} owner={props} /></div>)],
  ];
}

function nodeFacts({object}: ObjectTabProps): Fact[] {
  const {spec} = object as Node;
  return [
    ['Pod addresses', spec?.podCIDRs?.join(', ')],
    ['Taints', spec?.taints?.map(({key, value, effect}) => <div>{key}{value && `=${value}`}:{effect}</div>)],
  ];
}

function workloadFacts({object}: ObjectTabProps): Fact[] {
  const {metadata, spec} = object as Workload;
  return [
    ['Strategy', (spec?.strategy ?? spec?.updateStrategy)?.type],
    ['Rollout', spec?.paused && 'Paused'],
    ['Revision', metadata.annotations?.['deployment.kubernetes.io/revision']],
  ];
}
