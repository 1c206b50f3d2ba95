import type {JSX} from 'preact';
import {useCan} from '../../api/access';
import {useOptionalRoute} from '../../api/optionalRoute';
import {apiPath, core, withQuery} from '../../api/paths';
import {objectLink} from '../../app/links';
import {Age} from '../../ui/Age';
import {Card} from '../../ui/layout';
import {lastSeen, type KubeEvent} from '../object/fields';
import {NODES} from './nodes';

const EVENTS = core('events');
const SHOWN_MAX = 20;
const PHRASES = new Map<string | undefined, string>([
  ['MachineLost', 'was lost'], ['FailoverHeldBack', 'had its failover held back'], ['NodeFenced', 'was fenced'],
  ['NodeUnfenced', 'is no longer fenced'], ['FencingLeaseExpired', 'stopped its fenced pods'],
  ['FencingGuardFailed', 'could not enforce fencing'], ['StartedOffline', 'started without servers'],
  ['SteppedAside', 'stepped aside'], ['CaughtUp', 'caught up'], ['DamagedMemberRemoved', 'was removed for repair'],
  ['StoreRepaired', 'was repaired'], ['PodNetworkLost', 'lost its pod network'],
  ['FencingGuardRestarted', 'restarted its fencing guard'], ['DiskAlarmCleared', 'cleared its disk alarm'],
]);

/** What has happened to machines, for as long as the cluster keeps events. */
export function FailoversCard(): JSX.Element | null {
  const events = [...useEvents('default', 'Node'), ...useEvents('kube-system', 'Server')]
    .filter(({reason}) => PHRASES.has(reason))
    .sort((a, b) => lastSeen(b).localeCompare(lastSeen(a))).slice(0, SHOWN_MAX);
  return events.length === 0 ? null : <Card title="Recent failovers" flush>
    <ul class="overview-list overview-rows">{events.map(event => {
      const {metadata, involvedObject: {kind, name}, reason, message} = event;
      return <li key={metadata.uid}>
        <span>
          {kind} {kind === 'Node' ? <a href={objectLink(NODES, undefined, name)}>{name}</a> : <strong>{name}</strong>}
          {' '}{PHRASES.get(reason)}
        </span>
        <span class="muted small"><Age time={lastSeen(event)} suffix=" ago" /></span>
        <p class="muted small">{message}</p>
      </li>;
    })}</ul>
  </Card>;
}

function useEvents(namespace: string, kind: string): KubeEvent[] {
  const mayList = useCan({verb: 'list', ...EVENTS, namespace});
  const query = {fieldSelector: `involvedObject.kind=${kind}`, resourceVersion: 0};
  const path = mayList ? withQuery(apiPath(EVENTS, namespace), query) : undefined;
  return useOptionalRoute<{items: KubeEvent[] | null}>(path, 10_000).data?.items ?? [];
}
