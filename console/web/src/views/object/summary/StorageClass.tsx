import type {JSX} from 'preact';
import type {KubeObject} from '../../../api/types';
import {Badge, Card, Facts} from '../../../ui/layout';
import {pairs} from '../fields';
import type {ObjectTabProps} from '../props';
import {selected} from './selectorWords';

interface Class extends KubeObject {
  provisioner?: string;
  reclaimPolicy?: string;
  volumeBindingMode?: string;
  allowVolumeExpansion?: boolean;
  parameters?: Record<string, string>;
  mountOptions?: string[];
  allowedTopologies?: {matchLabelExpressions?: {key: string; values: string[]}[]}[];
}

export const RECLAIMING: Record<string, string> = {
  Delete: 'Delete: the data is deleted with the claim',
  Retain: 'Retain: the data stays after the claim is deleted',
  Recycle: 'Recycle: the data may be erased after the claim is deleted',
};

export function StorageClass({object}: ObjectTabProps): JSX.Element {
  const {metadata, provisioner, reclaimPolicy = '', parameters, ...settings} = object as Class;
  const isDefault = ['storageclass', 'storageclass.beta']
    .some(prefix => metadata.annotations?.[`${prefix}.kubernetes.io/is-default-class`] === 'true');
  return <Card title="New volumes" actions={isDefault && <Badge tone="info">Default class</Badge>}>
    <Facts entries={[
      ['Reclaim policy', RECLAIMING[reclaimPolicy]],
      ['Binding', settings.volumeBindingMode === 'WaitForFirstConsumer'
        ? 'When the first pod of a claim is scheduled' : 'As soon as a claim is created'],
      ['Expansion', settings.allowVolumeExpansion ? 'Allowed' : 'Not allowed'],
      ['Size', provisioner === 'local.keelson.dev'
        && (parameters?.['enforceSize'] === 'true' ? 'Enforced' : "Not enforced: volumes share their node's disk")],
      ['Parameters', parameters && pairs(parameters).map(pair => <div class="mono">{pair}</div>)],
      ['Mount options', settings.mountOptions?.join(', ')],
      ['Only for', settings.allowedTopologies?.map(({matchLabelExpressions: terms = []}) =>
        selected('nodes', {matchExpressions: terms.map(term => ({...term, operator: 'In'}))})).join(', or ')],
    ]} />
  </Card>;
}
