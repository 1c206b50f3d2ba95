import type {JSX} from 'preact';
import {Card} from '../../../ui/layout';
import type {Service} from '../fields';
import type {ObjectTabProps} from '../props';
import {Rows} from './Rows';

export function Ports({object}: ObjectTabProps): JSX.Element | null {
  const ports = (object as Service).spec?.ports;
  return !ports?.length ? null : <Card title="Ports" flush>
    <Rows columns={['Port', 'Name', 'Target port', 'Node port']} items={ports}
      cells={({name, port, protocol = 'TCP', targetPort, nodePort}) =>
        [`${port}/${protocol}`, name, targetPort, nodePort]} />
  </Card>;
}
