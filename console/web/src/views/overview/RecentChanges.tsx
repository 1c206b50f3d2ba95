import './changes.css';
import type {JSX} from 'preact';
import {withQuery} from '../../api/paths';
import type {Change} from '../../api/types';
import {objectLink} from '../../app/links';
import {Age} from '../../ui/Age';
import {Card} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {KEPT, useRecentChanges} from './changes';

const VERBS = {create: 'created', update: 'changed', delete: 'deleted', existing: 'kept'};
const SUBRESOURCE_VERBS = new Map<string | undefined, string>([['scale', 'scaled'], ['binding', 'scheduled']]);
const TONES = {create: 'good', update: 'info', delete: 'bad', existing: 'neutral'};

export function RecentChanges({namespace}: {namespace: string}): JSX.Element | null {
  const {data, error} = useRecentChanges(namespace);
  if (data === null) {
    return null;
  }
  return <Card title="Recent changes" flush
    actions={<a class="small" href={withQuery('/ui/history', {namespace})}>All changes</a>}>
    <Async of={{data, error}}>{({byPeople, bySystem}) => {
      const others = bySystem.slice(0, KEPT - byPeople.length);
      return byPeople.length + others.length ? <>
        <Changes changes={byPeople} namespace={namespace} />
        {others.length > 0 && <h3 class="changes-heading muted">By controllers and nodes</h3>}
        <Changes changes={others} namespace={namespace} />
      </> : <Empty title="No recent changes" />;
    }}</Async>
  </Card>;
}

function Changes({changes, namespace}: {changes: Change[]; namespace: string}): JSX.Element {
  return <ul class="overview-list">
    {changes.map(change => {
      const {kind, name, operation, user = 'unknown'} = change;
      const verb = SUBRESOURCE_VERBS.get(change.subresource) ?? VERBS[operation];
      return <li key={`${change.revision} ${change.uid}`} class={`recent-change ${TONES[operation]}`}>
        <span class="dot" />
        <span class="truncate">
          {kind} <a href={objectLink(change, change.namespace, name, {tab: 'history'})} title={name}>
            {!namespace && change.namespace && `${change.namespace}/`}{name}</a>
        </span>
        <span class="muted small"><Age time={change.time} suffix=" ago" /></span>
        <span class="muted small truncate" title={user}>
          {verb} by <strong>{user.replace(/^system:(serviceaccount:(kube-system:)?)?/, '')}</strong>
        </span>
      </li>;
    })}
  </ul>;
}
