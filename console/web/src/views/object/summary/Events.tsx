import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import {useLiveList} from '../../../api/live';
import {core} from '../../../api/paths';
import {Age} from '../../../ui/Age';
import {Badge, Card} from '../../../ui/layout';
import {Async} from '../../../ui/states';
import {idOf, lastSeen, type KubeEvent} from '../fields';
import type {ObjectTabProps} from '../props';

const EVENTS = core('events');
const SHOWN = 50;

export function Events({kind, object: {metadata: {name, namespace, uid}}}: ObjectTabProps): JSX.Element | null {
  const mayList = useCan(kind.resource === 'events' || !uid ? undefined : {verb: 'list', ...EVENTS, namespace});
  // A kubelet puts the name of its node in place of the UID.
  const fieldSelector = idOf(kind) === 'nodes'
    ? `involvedObject.kind=Node,involvedObject.name=${name}` : `involvedObject.uid=${uid}`;
  const live = useLiveList<KubeEvent>(mayList ? EVENTS : undefined, {namespace, fieldSelector});
  return !mayList ? null : <Card title="Events" flush>
    <Async of={live}>{events => events.length === 0 ? <p class="remark">No recent events.</p>
      : <div class="scroll"><table class="notes">
        <thead><tr><th>Last seen</th><th>Reason</th><th>Message</th><th>Count</th><th>Source</th></tr></thead>
        <tbody>{events.toSorted(newestFirst).slice(0, SHOWN).map(event => <tr key={event.metadata.uid}>
          <td><Age time={lastSeen(event)} /></td>
          <td class="status"><Badge tone={event.type === 'Warning' ? 'warn' : 'neutral'}>{event.reason}</Badge></td>
          <td class="message">{event.message}</td>
          <td class="number">{event.series?.count ?? event.count ?? 1}×</td>
          <td class="muted source">{event.source?.component || event.reportingComponent}</td>
        </tr>)}</tbody>
        {events.length > SHOWN && <caption class="muted small">The newest {SHOWN} of {events.length}</caption>}
      </table></div>}
    </Async>
  </Card>;
}

/** Most times are whole seconds, so the order of writing decides a tie. */
function newestFirst(a: KubeEvent, b: KubeEvent): number {
  return lastSeen(b).slice(0, 19).localeCompare(lastSeen(a).slice(0, 19))
    || Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion);
}
