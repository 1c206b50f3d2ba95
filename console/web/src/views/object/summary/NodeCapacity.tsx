import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import {useLiveList} from '../../../api/live';
import {core} from '../../../api/paths';
import {quantity} from '../../../api/quantity';
import {bytes} from '../../../ui/format';
import {Card} from '../../../ui/layout';
import {hasFinished, type Container, type Node, type Pod} from '../fields';
import type {ObjectTabProps} from '../props';

const PODS = core('pods');

/** What the node has, and how much of it its pods request. */
export function NodeCapacity({object}: ObjectTabProps): JSX.Element | null {
  const {metadata, status: {capacity = {}, allocatable = {}} = {}} = object as Node;
  const mayList = useCan({verb: 'list', ...PODS});
  const pods = useLiveList<Pod>(mayList ? PODS : undefined, {fieldSelector: `spec.nodeName=${metadata.name}`})
    .data?.filter(pod => !hasFinished(pod));
  const names = Object.keys(capacity).filter(name => quantity(capacity[name]));
  return names.length === 0 ? null : <Card title="Capacity" flush>
    <div class="scroll"><table>
      <thead><tr><th>Resource</th><th>Capacity</th><th>Allocatable</th>{mayList && <th>Requested</th>}</tr></thead>
      <tbody>{names.map(name => {
        const usable = quantity(allocatable[name]) ?? 0;
        const used = pods?.reduce((sum, pod) => sum + (name === 'pods' ? 1 : requestOf(pod, name)), 0);
        return <tr key={name} class="number">
          <td>{name}</td>
          <td>{amount(name, quantity(capacity[name]) ?? 0)}</td>
          <td>{amount(name, usable)}</td>
          {mayList && <td>{used !== undefined && <>
            <progress max={usable || 1} value={used} aria-label={`Requested ${name}`} /> {amount(name, used)}
            {usable > 0 && <span class="muted"> ({Math.round(100 * used / usable)}%)</span>}
          </>}</td>}
        </tr>;
      })}</tbody>
    </table></div>
  </Card>;
}

/** As the scheduler counts: init containers run one at a time, beside the sidecars that have started before them. */
function requestOf({spec = {}}: Pod, name: string): number {
  const of = (container: Container): number => quantity(container.resources?.requests?.[name]) ?? 0;
  let sidecars = 0;
  let peak = 0;
  for (const container of spec.initContainers ?? []) {
    peak = Math.max(peak, sidecars + of(container));
    sidecars += container.restartPolicy === 'Always' ? of(container) : 0;
  }
  const running = (spec.containers ?? []).reduce((sum, container) => sum + of(container), sidecars);
  return Math.max(peak, running) + (quantity(spec.overhead?.[name]) ?? 0);
}

function amount(name: string, value: number): string {
  return /^(memory|ephemeral-storage|hugepages-.*)$/.test(name) ? bytes(value) : value.toLocaleString('en');
}
