import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import {here, useNamespace, useParameter} from '../../app/location';
import {Page, Tabs} from '../../ui/layout';
import {Reach, WithHistory} from './change';
import {ChangeList} from './ChangeList';
import {PastState} from './PastState';
import {recentChanges} from './queries';

const POLL_MILLISECONDS = 2000;
const DEFAULT_MINUTES = 15;
const PERIODS = new Map([
  [1, 'Last minute'], [5, 'Last 5 minutes'], [DEFAULT_MINUTES, 'Last 15 minutes'], [60, 'Last hour'],
  [6 * 60, 'Last 6 hours'], [24 * 60, 'Last 24 hours'], [7 * 24 * 60, 'Last 7 days'],
]);

export default function ChangesPage(): JSX.Element {
  const namespace = useNamespace();
  const isPast = useParameter('view')[0] === 'past';
  const [search, setSearch] = useParameter('search');
  const [period, setPeriod] = useParameter('minutes');
  const minutes = PERIODS.has(Number(period)) ? Number(period) : DEFAULT_MINUTES;
  // The server reads every change of the period, so a long period is polled less often.
  const changes = useLoad(signal => recentChanges(namespace, minutes, signal), [namespace, minutes],
    POLL_MILLISECONDS * (minutes > 60 ? 5 : 1));

  return <Page title="Changes" subtitle={namespace ? `Namespace ${namespace}` : 'Whole cluster'} actions={<>
    <input type="search" class="change-search" aria-label="Search" placeholder="Kind, name or author" value={search}
      onInput={event => setSearch(event.currentTarget.value)} />
    <select aria-label="Period" value={minutes} onChange={event => setPeriod(event.currentTarget.value)}>
      {[...PERIODS].map(([value, label]) => <option value={value}>{label}</option>)}
    </select>
  </>}>
    <Tabs current={isPast ? 'past' : 'recent'} tabs={[
      {id: 'recent', label: 'Recent changes', href: here({view: undefined, at: undefined})},
      {id: 'past', label: 'As it was', href: here({view: 'past'})},
    ]} />
    <WithHistory of={changes}>{listing => <>
      {isPast
        ? <PastState key={namespace} namespace={namespace} minutes={minutes} changes={listing} search={search} />
        : <ChangeList changes={listing} search={search} />}
      <Reach since={listing.since} />
    </>}</WithHistory>
  </Page>;
}
