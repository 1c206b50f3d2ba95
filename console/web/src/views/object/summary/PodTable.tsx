import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import type {Selection} from '../../../api/live';
import {core} from '../../../api/paths';
import {useParameter} from '../../../app/location';
import {Card} from '../../../ui/layout';
import {Async, Empty} from '../../../ui/states';
import {useLiveTable} from '../../list/liveTable';
import {RowTable} from '../../list/RowTable';
import {pairs, type Service} from '../fields';
import type {ObjectTabProps} from '../props';

const PODS = core('pods');

export function NodePods({object}: ObjectTabProps): JSX.Element {
  return <PodTable fieldSelector={`spec.nodeName=${object.metadata.name}`} absence="No pods are on this node" />;
}

export function ServicePods({object}: ObjectTabProps): JSX.Element | null {
  const labelSelector = pairs((object as Service).spec?.selector).join();
  return !labelSelector ? null : <PodTable namespace={object.metadata.namespace} labelSelector={labelSelector}
    absence={`No pods match the selector ${labelSelector}`} />;
}

function PodTable({absence, ...selection}: Selection & {absence: string}): JSX.Element | null {
  const mayList = useCan({verb: 'list', ...PODS, namespace: selection.namespace});
  const live = useLiveTable(mayList ? PODS : undefined, selection);
  const [order, setOrder] = useParameter('sort');
  return !mayList ? null : <Card title="Pods" flush>
    <Async of={live}>{table => table.rows.length === 0 ? <Empty title={absence} />
      : <RowTable of={PODS} label="Pods" table={table} showsNamespace={!selection.namespace} order={order}
        onOrder={setOrder} />}
    </Async>
  </Card>;
}
