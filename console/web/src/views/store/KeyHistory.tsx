import type {JSX} from 'preact';
import {useMemo, useState} from 'preact/hooks';
import {useLoad} from '../../api/load';
import {here, useParameter} from '../../app/location';
import {Diff} from '../../editor/Diff';
import {bytes} from '../../ui/format';
import {Async} from '../../ui/states';
import {getKey, isCompacted, type KeyValue} from './api';
import {displayBoth} from './display';

interface Earlier {
  /** Newest first. */
  versions: KeyValue[];
  end: 'created' | 'compacted' | 'more';
}

const PAGE = 10;

/** Each version is the key as it was one revision before the next version. */
async function loadEarlier(newest: KeyValue, signal: AbortSignal): Promise<Earlier> {
  const versions: KeyValue[] = [];
  try {
    for (let last: KeyValue | null = newest; last && last.version > 1;) {
      if (versions.length === PAGE) {
        return {versions, end: 'more'};
      }
      last = await getKey(last.key, String(BigInt(last.modRevision) - 1n), signal);
      versions.push(...last ? [last] : []);
    }
    return {versions, end: 'created'};
  } catch (cause) {
    if (isCompacted(cause)) {
      return {versions, end: 'compacted'};
    }
    throw cause;
  }
}

/** The earlier versions of a key, and the difference between one of them and `current`. */
export function KeyHistory({current}: {current: KeyValue}): JSX.Element {
  // The list stays as it is while the key changes, so that a busy key can be studied.
  const [newest, setNewest] = useState(current);
  const earlier = useLoad(signal => loadEarlier(newest, signal), [newest.modRevision]);
  const [compared, compare] = useParameter('compare');
  return <Async of={earlier}>{({versions, end}) => {
    const chosen = versions.find(each => each.modRevision === compared) ?? versions[0];
    return <>
      {newest.modRevision !== current.modRevision
        && <button onClick={() => setNewest(current)}>The key has changed: show revision {current.modRevision}</button>}
      <div class="scroll"><table>
        <thead><tr><th>Revision</th><th>Version</th><th>Size</th><th>Compare with</th></tr></thead>
        <tbody>{[newest, ...versions].map(each => <tr key={each.modRevision}>
          <td class="number"><a href={here({revision: each.modRevision, view: ''})}>{each.modRevision}</a></td>
          <td class="number">{each.version}</td>
          <td class="number">{bytes(each.value.length)}</td>
          <td>{each !== newest && <input type="radio" name="compare" checked={each === chosen}
            aria-label={`Compare with revision ${each.modRevision}`} onChange={() => compare(each.modRevision)} />}</td>
        </tr>)}</tbody>
      </table></div>
      {end === 'more' && <a href={here({revision: versions.at(-1)?.modRevision})}>Earlier versions</a>}
      {end === 'compacted' && <p class="muted">Earlier versions have been compacted.</p>}
      {end === 'created' && <p class="muted">The key was created at revision {newest.createRevision}.</p>}
      {chosen && <Difference before={chosen} after={newest} />}
    </>;
  }}</Async>;
}

function Difference({before, after}: {before: KeyValue; after: KeyValue}): JSX.Element {
  const texts = useMemo(() => displayBoth(before.value, after.value), [before, after]);
  return <>
    <h3>From revision {before.modRevision} to {after.modRevision}</h3>
    <Diff before={texts[0]} after={texts[1]} />
  </>;
}
