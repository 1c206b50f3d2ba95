import type {JSX} from 'preact';
import {useMemo, useRef} from 'preact/hooks';
import {serverNow} from '../../api/clock';
import {useLoad, useReload} from '../../api/load';
import type {Change} from '../../api/types';
import {useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Badge} from '../../ui/layout';
import {Async, Empty, Notice, type Tone} from '../../ui/states';
import {clockTime, describe, matches, objectKey} from './change';
import {ChangeRow, type Credit} from './ChangeRow';
import {usePaged} from './paging';
import {PRESENT, stateAt, type Listing} from './queries';
import {TimeSlider} from './TimeSlider';
import {VersionContent, VersionDiff} from './VersionDiff';

interface Props {
  namespace: string;
  minutes: number;
  changes: Listing;
  search: string;
}

/** `shown` is the object's version at the chosen time or, if it has been added since, its version now. */
interface Entry {
  fate: keyof typeof TONES;
  shown: Change;
  present?: Change;
}

/** In the order in which they are listed. */
const TONES = {
  'Deleted since': 'bad', 'Changed since': 'warn', 'Added since': 'good', 'Unchanged': 'neutral',
} satisfies Record<string, Tone>;
const FATES = Object.keys(TONES) as Entry['fate'][];

/** The objects as they were at the time in the URL's parameter `at`. */
export function PastState({namespace, minutes, changes, search}: Props): JSX.Element {
  const [at, setAt] = useParameter('at');
  const time = Number.isNaN(Date.parse(at)) ? undefined : Date.parse(at);
  const since = Date.parse(changes.since);
  const present = useLoad(signal => stateAt(namespace, PRESENT, signal), [namespace]);
  useReload(changes.items[0]?.revision, present.reload);
  const past = useLoad(async signal =>
    time === undefined ? null : stateAt(namespace, new Date(time).toISOString(), signal), [time]);
  useReload(changes.items[0]?.revision, past.reload);
  // The last list stays while the next one loads, so that the page does not jump under the slider.
  const last = useRef<[Listing, Listing] | undefined>(undefined);
  const isLoaded = present.data !== undefined && past.data !== undefined;
  if (present.data && isLoaded) {
    last.current = [past.data ?? present.data, present.data];
  }
  const error = past.error ?? present.error;

  return <>
    <TimeSlider earliest={Math.max(since, serverNow() - minutes * 60_000)} value={time}
      changes={changes.items.map(change => Date.parse(change.time))}
      onChange={next => setAt(next === undefined ? '' : new Date(next).toISOString())} />
    {time !== undefined && time < since && <Notice tone="warn">
      The history is complete only from {clockTime(since)}, so objects may be missing from this list.
    </Notice>}
    <Async of={{data: error && !isLoaded ? undefined : last.current, error}}>{([then, now]) =>
      <Objects then={then} now={now} changes={changes} search={search} isBusy={!isLoaded} />}</Async>
  </>;
}

function entriesOf(then: Listing, now: Listing): Entry[] {
  const current = new Map(now.items.map(each => [objectKey(each), each]));
  const old = new Set(then.items.map(objectKey));
  const entries = then.items.flatMap((shown): Entry[] => {
    const present = current.get(objectKey(shown));
    // If a list is cut, an object that it lacks may still exist.
    return present ? [{fate: isSameVersion(shown, present) ? 'Unchanged' : 'Changed since', shown, present}]
      : now.more ? [] : [{fate: 'Deleted since', shown}];
  });
  const added = then.more ? [] : now.items.filter(each => !old.has(objectKey(each)));
  return [...entries, ...added.map((shown): Entry => ({fate: 'Added since', shown}))].sort((one, other) =>
    FATES.indexOf(one.fate) - FATES.indexOf(other.fate) || one.shown.kind.localeCompare(other.shown.kind)
    || objectKey(one.shown).localeCompare(objectKey(other.shown)));
}

/** An update of the status that is not recorded changes the revision of a version from before the history. */
function isSameVersion(one: Change, other: Change): boolean {
  return one.revision === other.revision || (one.operation === 'existing' && other.operation === 'existing'
    && one.uid === other.uid && one.time === other.time);
}

/** Who did what the badge says. The author of the version that is shown did something else, unless it is unchanged. */
function creditOf({fate, shown}: Entry, creations: Map<string, Change>): Credit | null {
  if (fate === 'Deleted since' || fate === 'Changed since') {
    const {next} = shown;
    return next ? {change: next, verb: describe(next).verb} : null;
  }
  const change = fate === 'Added since' ? creations.get(shown.uid) ?? shown : shown;
  return {change, verb: change.operation === 'create' ? 'created' : 'last changed'};
}

function Objects(props: {then: Listing; now: Listing; changes: Listing; search: string; isBusy: boolean}): JSX.Element {
  const {then, now, changes, search, isBusy} = props;
  const creations = new Map(changes.items.filter(each => each.operation === 'create').map(each => [each.uid, each]));
  const entries = useMemo(() => entriesOf(then, now), [then, now])
    .map(entry => ({...entry, credit: creditOf(entry, creations)}))
    .filter(({shown, credit}) => matches(credit?.change ?? shown, search));
  const {shown, moreButton} = usePaged(entries);
  const counted = (fate: Entry['fate']): number => entries.filter(entry => entry.fate === fate).length;
  return <>
    {(then.more || now.more) && <Notice tone="info">
      There are too many objects to compare all of them. Choose a namespace to see fewer.
    </Notice>}
    <section class="card flush" aria-label="Objects" aria-busy={isBusy}>
      <header class="row">
        <h2>{count(entries.length - counted('Added since'), 'object')} {then === now ? 'now' : 'at that time'}</h2>
        <div class="row">{FATES.filter(fate => fate !== 'Unchanged' && counted(fate) > 0)
          .map(fate => <Badge tone={TONES[fate]}>{counted(fate)} {fate.toLowerCase()}</Badge>)}</div>
      </header>
      <ol class="changes">{shown.map(({fate, shown: version, present, credit}) =>
        <ChangeRow key={objectKey(version)} change={version} credit={credit}
          badge={<Badge tone={TONES[fate]}>{fate}</Badge>}>
          {fate === 'Changed since' && present
            ? <><p class="muted small">From then to now:</p><VersionDiff from={version} to={present} /></>
            : <VersionContent version={version} />}
        </ChangeRow>)}</ol>
      {moreButton}
      {entries.length === 0 && <Empty title="No objects">{search && 'Try another search.'}</Empty>}
    </section>
  </>;
}
