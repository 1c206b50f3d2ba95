import type {JSX} from 'preact';
import {useCan} from '../../api/access';
import {useLoad, useReload} from '../../api/load';
import {apiPath} from '../../api/paths';
import type {Change} from '../../api/types';
import {here, navigate, useParameter} from '../../app/location';
import {Card} from '../../ui/layout';
import {Empty, Notice} from '../../ui/states';
import type {ObjectTabProps} from '../object/props';
import {UndoButton, useUndo} from '../undo/UndoButton';
import {Author, Operation, Reach, When, WithHistory, revisionAndTime} from './change';
import {usePaged} from './paging';
import {versionsOf} from './queries';
import {VersionDiff, predecessor} from './VersionDiff';

/** The URL has the revision of the chosen version in `to`, and that of the version it is compared with in `from`. */
export default function HistoryTab({kind, object}: ObjectTabProps): JSX.Element {
  const {namespace, name, resourceVersion} = object.metadata;
  const path = apiPath(kind, namespace, name);
  const loaded = useLoad(signal => versionsOf({...kind, namespace, name}, signal), [path]);
  useReload(resourceVersion, loaded.reload);

  return <div class="stack">
    <WithHistory of={loaded}>{({items, more, since}) => <>
      {items.length === 0
        ? <Card><Empty title="No versions">
          The object has not existed since the history began, or its kind is not recorded.
        </Empty></Card>
        : <Versions kind={kind} object={object} versions={items} />}
      {more && <Notice tone="info">Only the newest {items.length} versions are listed.</Notice>}
      <Reach since={since} />
    </>}</WithHistory>
  </div>;
}

function choose(to: string | undefined, from?: string): void {
  navigate(here({to, from}), {replace: true});
}

function Versions({kind, object, versions}: ObjectTabProps & {versions: Change[]}): JSX.Element | null {
  const {namespace, name, uid} = object.metadata;
  const wanted = [useParameter('to')[0], useParameter('from')[0]];
  const [chosen, compared] = wanted.map(revision => versions.find(each => each.revision === revision));
  const expired = wanted.filter(revision => revision && !versions.some(each => each.revision === revision));
  // A controller answers most changes with an update of the status, which is rarely what the user is looking for.
  const latest = versions.find(each => each.subresource !== 'status') ?? versions[0];
  const to = chosen ?? latest;
  const {onUndo, undoDialog} = useUndo(() => choose(undefined));
  const mayRestore = useCan(uid ? {verb: 'update', ...kind, namespace, name} : {verb: 'create', ...kind, namespace});
  const {shown, moreButton} = usePaged(versions);
  if (!to) {
    return null;
  }
  const from = compared ?? predecessor(versions, to);
  const current = uid ? versions[0] : undefined;
  const isLive = current && (to === current || to === latest);

  return <div class="versions">
    <section class="card flush" aria-label="Versions">
      <ol>{shown.map(version => <li key={version.revision}>
        <button aria-current={version === to} onClick={() => choose(version.revision)}>
          <span class="row">
            <Operation change={version} />
            <span class="grow muted small">{version === current ? 'current' : version === from && 'compared'}</span>
            <span class="muted small"><When change={version} /></span>
          </span>
          <Author change={version} />
        </button>
      </li>)}</ol>
      {moreButton}
    </section>
    <Card title={`Revision ${revisionAndTime(to)}`} actions={<>
      <UndoButton change={to} onUndo={onUndo} />
      {mayRestore && !isLive
        && <button class="primary" onClick={() => onUndo({restore: to})}>Restore this version</button>}
    </>}>
      <div class="stack">
        {expired.length > 0 && <Notice tone="warn">Revision {expired.join(' and ')} is not in the history.</Notice>}
        {versions.length > 1 && <label class="row muted small">Compared with
          <select value={compared?.revision ?? ''} onChange={event => choose(to.revision, event.currentTarget.value)}>
            <option value="">the previous version</option>
            {versions.filter(each => each !== to).map(each => <option key={each.revision} value={each.revision}>
              revision {revisionAndTime(each)}{each === current && ' (current)'}
            </option>)}
          </select>
        </label>}
        <VersionDiff from={from} to={to} />
      </div>
    </Card>
    {undoDialog}
  </div>;
}
