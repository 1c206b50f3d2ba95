import type {JSX} from 'preact';
import {Card} from '../../../ui/layout';
import type {Service} from '../fields';
import type {ObjectTabProps} from '../props';

export function Ports({object}: ObjectTabProps): JSX.Element | null {
  const ports = (object as Service).spec?.ports;
  return !ports?.length ? null : <Card title="Ports" flush>
    <div class="scroll"><table>
      <thead><tr><th>Port</th><th>Name</th><th>Target port</th><th>Node port</th></tr></thead>
      <tbody>{ports.map(({name, port, protocol = 'TCP', targetPort, nodePort}, index) => <tr key={index}>
        <td>{port}/{protocol}</td><td>{name ?? '–'}</td><td>{targetPort}</td><td>{nodePort ?? '–'}</td>
      </tr>)}</tbody>
    </table></div>
  </Card>;
}
