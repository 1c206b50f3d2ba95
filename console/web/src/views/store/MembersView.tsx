import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import {bytes} from '../../ui/format';
import {Badge, Card, Facts} from '../../ui/layout';
import {Async, Notice} from '../../ui/states';
import {call} from './api';

/** Members of older releases leave fields out. */
interface Report {
  witness?: boolean;
  leader?: string;
  term?: number;
  revision?: number;
  appliedIndex?: number;
  dbSizeBytes?: number;
  quotaBytes?: number;
  alarms?: {member: string; type: string}[];
}

interface Member {
  id: string;
  name: string;
  learner: boolean;
  clientURLs: string[];
  report?: Report;
  error?: string;
}

const PERIOD = 2000;
const REMEDIES: Record<string, string> = {
  NOSPACE: 'Writes that add data are rejected. Free space, then run keelson-etcdctl alarm disarm.',
  CORRUPT: 'Its data differs from that of the other members. Replace the member.',
};

export function MembersView(): JSX.Element {
  const loaded = useLoad(signal => call<{self: string; members: Member[]}>('read/members', {}, signal), [], PERIOD);
  return <Async of={loaded}>{({self, members}) => {
    const own = members.find(member => member.id === self)?.report;
    return <>
      {!own?.leader && <Notice tone="bad" title="This member knows no leader">
        Writes and reads fail until it can reach a majority of the members.
      </Notice>}
      {own?.alarms?.map(({member, type}) => <Notice key={member + type} tone="bad"
        title={`Alarm ${type} on ${members.find(each => each.id === member)?.name ?? member}`}>
        {REMEDIES[type]}
      </Notice>)}
      <div class="store-members">{members.map(member =>
        <MemberCard key={member.id} member={member} leader={own?.leader} isSelf={member.id === self} />)}
      </div>
    </>;
  }}</Async>;
}

function MemberCard({member, leader, isSelf}: {member: Member; leader?: string; isSelf: boolean}): JSX.Element {
  const {id, name, learner, clientURLs, report = {}, error} = member;
  const {term, revision, appliedIndex, dbSizeBytes, quotaBytes} = report;
  const role = error ? <Badge tone="bad">Unreachable</Badge>
    : id === leader ? <Badge tone="good">Leader</Badge>
    : <Badge>{learner ? 'Learner' : report.witness ? 'Witness' : 'Follower'}</Badge>;
  const quota = quotaBytes && quotaBytes < Number.MAX_SAFE_INTEGER ? ` of ${bytes(quotaBytes)}` : '';
  return <Card title={name || 'Not started'} actions={<>{isSelf && <Badge tone="info">This member</Badge>}{role}</>}>
    <Facts entries={[
      ['ID', <code>{id}</code>], ['Client URLs', clientURLs.join(', ')], ['Term', term], ['Revision', revision],
      ['Applied index', appliedIndex], ['Size', dbSizeBytes !== undefined && bytes(dbSizeBytes) + quota],
      ['Error', error],
    ]} />
  </Card>;
}
