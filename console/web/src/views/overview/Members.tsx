import './members.css';
import type {JSX} from 'preact';
import {useCan} from '../../api/access';
import {request} from '../../api/http';
import {useLoad, type Loaded} from '../../api/load';
import {apiPath} from '../../api/paths';
import type {KubeObject} from '../../api/types';
import {count} from '../../ui/format';
import {Badge, Card} from '../../ui/layout';
import {Async} from '../../ui/states';
import {leaderOf, roleOf, type Status, type Member} from './status';
import {StoreFacts} from './StoreFacts';

const LEASES = {group: 'coordination.k8s.io', version: 'v1', resource: 'leases'};
const DUTIES = new Map([['kube-controller-manager', 'controllers'], ['kube-scheduler', 'scheduler']]);

interface Lease extends KubeObject {
  spec?: {holderIdentity?: string};
}

interface Duty {
  name: string;
  /** HOST_MEMBER_UUID inside a server, and HOST_UUID in a process of its own. */
  holder: string;
}

export function Members({status}: {status: Loaded<Status>}): JSX.Element {
  const {data} = status;
  const leased = useDuties();
  // Without a quorum, nobody can renew a lease.
  const duties = data?.quorum ? leased : [];
  const voters = data?.members.filter(({role}) => role !== 'learner') ?? [];
  const responding = voters.filter(({state}) => state !== 'unreachable').length;
  const elsewhere = duties.filter(duty => !data?.members.some(member => performs(member, duty)));
  return <div id="members">
    <Card title="Members" flush actions={data && <Badge tone={data.quorum ? 'good' : 'bad'}>
      {data.quorum ? 'Quorum' : 'No quorum'}: {responding} of {voters.length} respond
    </Badge>}>
      <Async of={status}>{current => <>
        <Diagram status={current} duties={duties} />
        {elsewhere.map(({name, holder}) => <p key={name} class="members-note muted small">
          A separate process on {holder.split('_')[0]} runs the {name}.
        </p>)}
        <StoreFacts status={current} />
      </>}</Async>
    </Card>
  </div>;
}

/** Polled, because a watch would deliver every renewal also to a hidden tab. */
function useDuties(): Duty[] {
  const mayList = useCan({verb: 'list', ...LEASES, namespace: 'kube-system'});
  const path = `${apiPath(LEASES, 'kube-system')}?resourceVersion=0`; // From the cache.
  const {data} = useLoad(async signal => mayList ? await request<{items: Lease[] | null}>(path, {signal}) : undefined,
    [mayList], mayList ? 3000 : undefined);
  return (data?.items ?? []).flatMap(({metadata, spec}) => {
    const name = DUTIES.get(metadata.name);
    return name && spec?.holderIdentity ? [{name, holder: spec.holderIdentity}] : [];
  });
}

function performs(member: Member, {holder}: Duty): boolean {
  return holder.slice(0, holder.lastIndexOf('_')).endsWith(`_${member.name}`);
}

/** The leader on the left, with a line to each member that it replicates to. */
function Diagram({status, duties}: {status: Status; duties: Duty[]}): JSX.Element {
  const leader = leaderOf(status);
  const others = status.members.filter(member => member !== leader);
  const tile = (member: Member): JSX.Element => <Tile key={member.id} member={member}
    isSelf={member.id === status.self} duties={duties.filter(duty => performs(member, duty))} />;
  const middle = others.length / 2;
  return <div class={others.length ? 'members' : 'members alone'}>
    {leader ? tile(leader) : <div class="member vacant">
      <strong>No leader</strong>
      <span class="muted small">{status.quorum ? 'An election is in progress.' : 'Nothing can be changed.'}</span>
    </div>}
    {others.length > 0 && <>
      <div class="member-links">
        <svg viewBox={`0 0 2 ${others.length}`} preserveAspectRatio="none" aria-hidden="true">
          {leader && others.map((member, index) =>
            // A new revision replaces the element, which plays its animation once.
            <path key={`${member.id} ${member.revision}`} class={member.state === 'unreachable' ? 'broken' : ''}
              d={`M0 ${middle}C1 ${middle} 1 ${index + 0.5} 2 ${index + 0.5}`} />)}
        </svg>
      </div>
      <div class="followers">{others.map(tile)}</div>
    </>}
  </div>;
}

function Tile({member, isSelf, duties}: {member: Member; isSelf: boolean; duties: Duty[]}): JSX.Element {
  const {name, address, state, term, revision, lag} = member;
  const role = roleOf(member);
  const tone = role === 'unreachable' ? 'bad' : state !== 'healthy' ? 'warn' : role === 'leader' ? 'info' : 'good';
  const figures: [string, number | null][] = [['term', term], ['revision', revision], ['lag', lag]];
  return <div class={`member ${tone}`} data-member={name} data-role={role}>
    <div class="member-head">
      <span class="dot" />
      <strong class="truncate" title={name}>{name}</strong>
      <span class="muted small truncate grow" title={isSelf ? 'This server serves the page.' : address}>{address}</span>
      <Badge tone={tone === 'good' ? 'neutral' : tone}>
        {role}{(state === 'lagging' || state === 'starting' || state === 'disk full') && `, ${state}`}
      </Badge>
    </div>
    <dl class="member-figures small">
      {figures.filter(([label, value]) => value !== null && (label !== 'lag' || role !== 'leader'))
        .map(([label, value]) => <div key={label}
          title={label === 'lag' ? `${count(value ?? 0, 'log entry', 'log entries')} behind the leader` : undefined}>
          <dt class="muted">{label}</dt> <dd class="number">{value?.toLocaleString('en')}</dd>
        </div>)}
    </dl>
    {duties.length > 0 && role !== 'unreachable'
      && <p class="muted small">Runs the {duties.map(duty => duty.name).join(' and the ')}</p>}
  </div>;
}
