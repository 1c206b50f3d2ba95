import type {JSX} from 'preact';
import {core} from '../../../api/paths';
import {quantity} from '../../../api/quantity';
import {useUsage} from '../../../api/usage';
import {Card} from '../../../ui/layout';
import {hasFinished, type Node, type Pod, type Resources} from '../fields';
import type {ObjectTabProps} from '../props';
import {formatAmount, reserved, sum} from './amounts';
import {useReadableList} from './readable';
import {Rows} from './Rows';
import {Share} from './Usage';

/** What the node has, and how much of it is used and reserved. */
export function NodeCapacity({object}: ObjectTabProps): JSX.Element | null {
  const {metadata, status: {capacity = {}, allocatable = {}} = {}} = object as Node;
  const usage = useUsage('nodes', undefined, metadata.name);
  const pods = useReadableList<Pod>(core('pods'), {fieldSelector: `spec.nodeName=${metadata.name}`})
    ?.data?.filter(pod => !hasFinished(pod));
  const names = Object.keys(capacity).filter(name => quantity(capacity[name]));
  return names.length === 0 ? null : <Card title="Capacity" flush>
    <Rows columns={['Resource', 'Used', 'Requested', 'Limits', 'Allocatable', 'Capacity']} items={names}
      cells={name => {
        const usable = quantity(allocatable[name]) ?? 0;
        const used = name === 'cpu' || name === 'memory' ? usage?.[name] : name === 'pods' ? pods?.length : undefined;
        const total = (field: keyof Resources): number => sum((pods ?? []).map(pod => reserved(pod, field, name)));
        return [
          name,
          used !== undefined && <Share label="Used" resource={name} value={used} max={usable} />,
          pods && name !== 'pods' && <Share label="Requested" resource={name} value={total('requests')} max={usable} />,
          // Limits may exceed the node, so they get no bar that warns.
          total('limits') > 0 && formatAmount(name, total('limits')),
          formatAmount(name, usable),
          formatAmount(name, quantity(capacity[name]) ?? 0),
        ];
      }} />
  </Card>;
}
