import type {ComponentChildren, JSX} from 'preact';
import {core} from '../../../api/paths';
import type {KubeObject} from '../../../api/types';
import {listLink, objectLink} from '../../../app/links';
import {Age} from '../../../ui/Age';
import {Card, Facts} from '../../../ui/layout';
import {Cell} from '../../list/Cell';
import {idOf, pairs, type Node, type Pod, type Volume, type Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {useServerRow} from '../serverRow';

type Fact = [string, ComponentChildren];

/** Columns that the page shows elsewhere. */
const REPEATED = new Set(['Name', 'Age', 'Created At', 'Containers', 'Images']);

const FURTHER: Record<string, (object: KubeObject) => Fact[]> = {
  'pods': podFacts,
  'nodes': nodeFacts,
  'namespaces': ({metadata: {name}}) => [['Contents', <a href={listLink(core('pods'), name)}>Pods</a>]],
  'deployments.apps': workloadFacts,
  'statefulsets.apps': workloadFacts,
  'daemonsets.apps': workloadFacts,
};

/** The columns of the server's wide table, which exist for every kind, and further facts of common kinds. */
export function Details({kind, object}: ObjectTabProps): JSX.Element {
  const {columns = [], rows: [row] = []} = useServerRow(kind, object) ?? {};
  const {creationTimestamp, uid} = object.metadata;
  const cells = columns.map((column, index): Fact => {
    const text = row?.cells[index];
    const isShown = row && text && text !== '<none>' && !REPEATED.has(column.name);
    return [column.name, isShown && <Cell column={column} text={text} row={row} />];
  });
  return <Card title="Details">
    <Facts entries={[
      ...cells,
      ...FURTHER[idOf(kind)]?.(object) ?? [],
      ['Created', creationTimestamp && <Age time={creationTimestamp} suffix=" ago" />],
      ['UID', uid && <span class="mono muted">{uid}</span>],
    ]} />
  </Card>;
}

function podFacts(object: KubeObject): Fact[] {
  const {metadata: {namespace, annotations}, spec = {}, status} = object as Pod;
  const account = spec.serviceAccountName;
  const isEnforced = status?.conditions?.find(({type}) => type === 'keelson.dev/FencingEnforced')?.status === 'True';
  return [
    ['Service account', account && <a href={objectLink(core('serviceaccounts'), namespace, account)}>{account}</a>],
    ['QoS class', status?.qosClass],
    ['Priority class', spec.priorityClassName],
    ['Restart policy', spec.restartPolicy],
    ['Fencing', annotations?.['keelson.dev/fencing'] === 'true'
      && (isEnforced ? 'Enforced by its node' : 'Requested, but not enforced')],
    ['Node selector', pairs(spec.nodeSelector).join(', ')],
    ['Volumes', spec.volumes?.map(volume =>
      <div key={volume.name}>{volume.name}: <VolumeSource volume={volume} namespace={namespace} /></div>)],
  ];
}

function VolumeSource({volume, namespace}: {volume: Volume; namespace?: string}): JSX.Element {
  const sources: [string, string, string | undefined][] = [
    ['ConfigMap', 'configmaps', volume.configMap?.name],
    ['Secret', 'secrets', volume.secret?.secretName],
    ['claim', 'persistentvolumeclaims', volume.persistentVolumeClaim?.claimName],
  ];
  const [label, resource = '', name] = sources.find(source => source[2]) ?? [];
  return name ? <a href={objectLink(core(resource), namespace, name)}>{label} {name}</a>
    : <span class="muted">{Object.keys(volume).find(key => key !== 'name')}</span>;
}

function nodeFacts(object: KubeObject): Fact[] {
  const {spec} = object as Node;
  return [
    ['Pod addresses', spec?.podCIDRs?.join(', ')],
    ['Taints', spec?.taints?.map(({key, value, effect}) => <div>{key}{value && `=${value}`}:{effect}</div>)],
  ];
}

function workloadFacts(object: KubeObject): Fact[] {
  const {metadata, spec} = object as Workload;
  return [
    ['Strategy', (spec?.strategy ?? spec?.updateStrategy)?.type],
    ['Rollout', spec?.paused && 'Paused'],
    ['Revision', metadata.annotations?.['deployment.kubernetes.io/revision']],
  ];
}
