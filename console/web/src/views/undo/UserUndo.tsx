import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useAllowed} from '../../api/access';
import type {Change} from '../../api/types';
import {Confirm} from '../../ui/Confirm';
import {isByController} from '../history/change';
import {accessToUndo, type OnUndo} from './UndoButton';

interface Props {
  namespace: string;
  /** Newest first. */
  changes: Change[];
  onUndo: OnUndo;
}

/** The button that asks whose changes to undo, and since when. */
export function UserUndo({namespace, changes, onUndo}: Props): JSX.Element {
  // The choices stay as they were when the dialog opened.
  const [offered, setOffered] = useState<Change[]>();
  const byPeople = changes.filter(change => change.namespace === namespace && !isByController(change));
  const needed = new Map(byPeople.toReversed().map(accessToUndo).map(access => [JSON.stringify(access), access]));
  const allowed = useAllowed([...needed.values()], access => access);
  return <>
    {!!allowed?.length && <button onClick={() => setOffered(byPeople)}>Undo a user's changes</button>}
    {offered
      && <Choice namespace={namespace} changes={offered} onUndo={onUndo} onClose={() => setOffered(undefined)} />}
  </>;
}

function Choice({namespace, changes, onUndo, onClose}: Props & {onClose: () => void}): JSX.Element {
  const users = [...new Set(changes.flatMap(({user}) => user ?? []))];
  const [user, setUser] = useState(users[0] ?? '');
  const [typed, setTyped] = useState<string>();
  const first = changes.findLast(change => change.user === user)?.time ?? '';
  const review = async (): Promise<void> =>
    onUndo({namespace, user, since: typed ? new Date(typed).toISOString() : first});
  return <Confirm title={`Undo a user's changes in ${namespace}`} verb="Review" onConfirm={review} onClose={onClose}>
    <label class="field">User
      <select value={user} onChange={event => setUser(event.currentTarget.value)}>
        {users.map(each => <option key={each} value={each}>{each}</option>)}
      </select>
    </label>
    <label class="field">Since
      <input type="datetime-local" required step={1} value={typed ?? localTime(new Date(first))}
        onInput={event => setTyped(event.currentTarget.value)} />
    </label>
    <p class="muted">Nothing is written until you have reviewed the differences.</p>
  </Confirm>;
}

function localTime(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}
