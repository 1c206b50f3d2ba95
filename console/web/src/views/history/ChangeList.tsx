import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import type {Change} from '../../api/types';
import {useNamespace, useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Async, Empty, Notice} from '../../ui/states';
import {UndoButton, useUndo} from '../undo/UndoButton';
import {UserUndo} from '../undo/UserUndo';
import {Operation, isByController, isCompletion, matches, objectKey} from './change';
import {ChangeRow} from './ChangeRow';
import {usePaged} from './paging';
import {versionsOf, type Listing} from './queries';
import {VersionDiff, predecessor} from './VersionDiff';

export function ChangeList({changes, search}: {changes: Listing; search: string}): JSX.Element {
  const [controllers, setControllers] = useParameter('controllers');
  const namespace = useNamespace();
  const {onUndo, undoDialog} = useUndo();
  const found = changes.items.filter(change => matches(change, search));
  const byControllers = found.filter(isRoutine).length;
  const listed = controllers ? found : found.filter(change => !isRoutine(change));
  const {shown, moreButton} = usePaged(listed);
  return <>
    <section class="card flush" aria-label="Changes">
      <header class="row">
        <h2>{count(listed.length, 'change')}</h2>
        <div class="row change-controls">
          <label class="row muted">
            <input type="checkbox" checked={!controllers} onChange={() => setControllers(controllers ? '' : 'shown')} />
            Hide changes by controllers ({byControllers})
          </label>
          {namespace && <UserUndo namespace={namespace} changes={changes.items} onUndo={onUndo} />}
        </div>
      </header>
      <ol class="changes">{shown.map(change =>
        <ChangeRow key={`${objectKey(change)}@${change.revision}`} change={change}
          badge={<Operation change={change} />} action={<UndoButton inList change={change} onUndo={onUndo} />}>
          <ChangeDiff change={change} />
        </ChangeRow>)}</ol>
      {moreButton}
      {listed.length === 0 && <Empty title={found.length ? 'Only controllers have made changes' : 'No changes'}>
        {search ? 'Try another search or a longer period.' : 'New changes appear here as they happen.'}
      </Empty>}
    </section>
    {changes.more && <Notice tone="info">
      The period has more changes than the {changes.items.length} that were loaded. Choose a namespace to see more.
    </Notice>}
    {undoDialog}
  </>;
}

/** What a controller deletes because of a person's request counts as that person's change. */
function isRoutine(change: Change): boolean {
  return isByController(change.cause ?? change) || isCompletion(change);
}

function ChangeDiff({change}: {change: Change}): JSX.Element {
  const versions = useLoad(signal => versionsOf(change, signal), []);
  return <Async of={versions}>{({items}) => <VersionDiff from={predecessor(items, change)} to={change} />}</Async>;
}
