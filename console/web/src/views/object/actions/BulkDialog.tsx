import './actions.css';
import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {concurrently} from '../../../api/concurrently';
import {asError} from '../../../api/http';
import {useLifetime, useLoad} from '../../../api/load';
import type {Kind, KubeObject} from '../../../api/types';
import {Confirm} from '../../../ui/Confirm';
import {count} from '../../../ui/format';
import {Badge} from '../../../ui/layout';
import {Async, type Tone} from '../../../ui/states';
import {toast} from '../../../ui/toasts';
import {pluralOf} from '../../list/names';
import {DataLoss, useConsent, useLosses} from './DataLoss';
import {ObjectName} from './ObjectName';
import {DELETE, questionOf, type Operation} from './operations';
import {reread} from './patch';

interface Props {
  kind: Kind;
  operation: Operation;
  /** Only their metadata is needed. */
  objects: KubeObject[];
  /** Gets the objects for which the operation has succeeded. */
  onDone: (objects: KubeObject[]) => void;
  onClose: () => void;
}

interface Item {
  object: KubeObject;
  state: 'Waiting' | 'Skipped' | 'Failed' | 'Done';
  message?: string;
}

const TONES: Record<Item['state'], Tone> = {Waiting: 'neutral', Skipped: 'neutral', Failed: 'bad', Done: 'good'};

/** Confirms and performs one operation on many objects. Closing it stops the operation. */
export function BulkDialog({kind, operation, objects, onDone, onClose}: Props): JSX.Element {
  const plan = useLoad(signal => concurrently(objects, signal, each => prepare(kind, operation, each, signal)), []);
  const targets = plan.data && objectsIn('Waiting', plan.data);
  const isDeletion = operation === DELETE;
  const losses = useLosses(kind, isDeletion ? targets : []);
  const consent = useConsent(losses, 'delete', '"delete"');
  const [progress, setProgress] = useState<Item[]>();
  const lifetime = useLifetime();
  const counted = count((targets?.length ? targets : objects).length, kind.kind, pluralOf(kind));

  async function confirm(): Promise<void> {
    let items = plan.data ?? [];
    setProgress(items);
    await concurrently(targets ?? [], lifetime, async object => {
      const result = await operation.run(kind, object).then((): Item => ({object, state: 'Done'}),
        (cause: unknown): Item => ({object, state: 'Failed', message: asError(cause).message}));
      items = items.map(item => item.object === object ? result : item);
      setProgress(items);
    }).catch(() => toast(`Stopped. ${summary(operation, items)}`, 'warn'));
    onDone(objectsIn('Done', items));
  }

  return <Confirm title={questionOf(operation, counted)} verb={operation.verb} danger={isDeletion} staysOpen
    disabled={!targets?.length || !consent.isGiven} onConfirm={confirm} onClose={onClose}>
    {progress ? <>
      <p role="status">{summary(operation, progress)}</p>
      <progress class="action-progress" aria-label="Progress" max={progress.length}
        value={progress.length - objectsIn('Waiting', progress).length} />
      <Items items={progress} done={operation.done} />
    </> : <Async of={plan}>{items => <>
      <p>{[...new Set(targets?.flatMap(operation.effects))].join(' ')}</p>
      <Items items={items} done={operation.done} />
      {isDeletion && <DataLoss losses={losses} />}
      {consent.field}
    </>}</Async>}
  </Confirm>;
}

async function prepare(kind: Kind, operation: Operation, seen: KubeObject, signal: AbortSignal): Promise<Item> {
  try {
    const object = await reread(kind, seen, signal);
    const message = operation.isNeedless?.(object) ? 'Nothing would change.' : operation.obstacle?.(object);
    return {object, state: message ? 'Skipped' : 'Waiting', message};
  } catch (cause) {
    return {object: seen, state: 'Skipped', message: asError(cause).message};
  }
}

function objectsIn(state: Item['state'], items: Item[]): KubeObject[] {
  return items.filter(item => item.state === state).map(({object}) => object);
}

/** "Deleted 3 of 5, 1 failed, 1 skipped." */
function summary({done}: Operation, items: Item[]): string {
  const others = (['Failed', 'Skipped'] as const).map(state => {
    const {length} = objectsIn(state, items);
    return length > 0 ? `, ${length} ${state.toLowerCase()}` : '';
  });
  return `${done} ${objectsIn('Done', items).length} of ${items.length}${others.join('')}.`;
}

/** Failures come first, where a long list does not hide them. */
function Items({items, done}: {items: Item[]; done: string}): JSX.Element {
  const ordered = items.toSorted((a, b) => Number(b.state === 'Failed') - Number(a.state === 'Failed'));
  return <ul class="action-list">{ordered.map(({object, state, message}) => <li key={object.metadata.uid} class="row">
    <ObjectName object={object} />
    {state !== 'Waiting' && <Badge tone={TONES[state]}>{state === 'Done' ? done : state}</Badge>}
    {message && <p class="muted small">{message}</p>}
  </li>)}</ul>;
}
