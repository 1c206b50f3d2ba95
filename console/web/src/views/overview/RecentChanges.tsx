import './changes.css';
import type {JSX} from 'preact';
import {withQuery} from '../../api/paths';
import type {Change} from '../../api/types';
import {objectLink} from '../../app/links';
import {Age} from '../../ui/Age';
import {Card} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {Author, describe} from '../history/change';
import {KEPT, useRecentChanges} from './changes';

export function RecentChanges({namespace}: {namespace: string}): JSX.Element | null {
  const {data, error} = useRecentChanges(namespace);
  if (data === null || data?.forbidden) {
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
      const {kind, name} = change;
      const {verb, tone} = describe(change);
      return <li key={`${change.revision} ${change.uid}`} class={`recent-change ${tone}`}>
        <span class="dot" />
        <span class="truncate">
          {kind} <a href={objectLink(change, change.namespace, name, {tab: 'history'})} title={name}>
            {!namespace && change.namespace && `${change.namespace}/`}{name}</a>
        </span>
        <span class="muted small"><Age time={change.time} suffix=" ago" /></span>
        <span class="muted small truncate">{verb} by <Author change={change} /></span>
      </li>;
    })}
  </ul>;
}
