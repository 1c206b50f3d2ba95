import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import {kindOfResource} from '../../../api/discovery';
import type {Selection} from '../../../api/live';
import {Card} from '../../../ui/layout';
import {Async, Empty} from '../../../ui/states';
import {useLiveTable} from '../../list/liveTable';
import {ObjectTable} from '../../list/ObjectTable';
import {podSelector} from '../../logs/selector';
import {pairs, type Service} from '../fields';
import type {ObjectTabProps} from '../props';
import {COMPARED_MAX, useUsageCell} from './Usage';

interface Props extends Selection {
  title?: string;
  absence: string;
}

export function NodePods({object}: ObjectTabProps): JSX.Element {
  return <PodTable fieldSelector={`spec.nodeName=${object.metadata.name}`} absence="No pods are on this node" />;
}

export function ServicePods({object}: ObjectTabProps): JSX.Element | null {
  const labelSelector = pairs((object as Service).spec?.selector).join();
  return !labelSelector ? null : <PodTable namespace={object.metadata.namespace} labelSelector={labelSelector}
    absence={`No pods match the selector ${labelSelector}`} />;
}

export function WorkloadPods({kind, object}: ObjectTabProps): JSX.Element | null {
  const labelSelector = podSelector(object);
  return !labelSelector ? null : <PodTable namespace={object.metadata.namespace} labelSelector={labelSelector}
    absence={`This ${kind.kind} has no pods`} />;
}

export function PodTable({title = 'Pods', absence, ...selection}: Props): JSX.Element | null {
  const kind = kindOfResource('', 'pods');
  const mayList = useCan(kind && {verb: 'list', ...kind, namespace: selection.namespace});
  const live = useLiveTable(mayList ? kind : undefined, selection);
  const isSmall = live.data?.complete && live.data.rows.length <= COMPARED_MAX;
  const usageCell = useUsageCell(isSmall ? selection : undefined);
  return !kind || !mayList ? null : <Card title={title} flush>
    <Async of={live}>{table => <ObjectTable kind={kind} table={table} scope={selection} usageCell={usageCell}>
      <Empty title={absence} />
    </ObjectTable>}</Async>
  </Card>;
}
