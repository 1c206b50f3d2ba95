import './actions.css';
import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad} from '../../../api/load';
import type {Kind, KubeObject} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {Notice} from '../../../ui/states';
import {useLocalClaims} from '../../overview/volumes';
import {loadLosses, type Loss} from './losses';

/** What deleting these objects does to data. Until it is known, nothing may be confirmed. */
export function useLosses(kind: Kind, objects: KubeObject[] | undefined): Loss[] | undefined {
  return useLoad(async signal => objects && await loadLosses(kind, objects, signal),
    [objects?.map(({metadata}) => metadata.uid).join()]).data;
}

export function DataLoss({losses}: {losses: Loss[] | undefined}): JSX.Element {
  const hasClaims = losses?.some(({claim}) => claim) ?? false;
  const local = useLocalClaims(hasClaims).data;
  if (!losses) {
    return <p class="muted">Checking whether data would be lost…</p>;
  }
  return <>{(['bad', 'warn', 'neutral'] as const).map(tone => losses.some(loss => loss.tone === tone) &&
    <Notice key={tone} tone={tone} title={tone === 'bad' ? 'You can lose data' : undefined}>
      <div class="losses">{losses.filter(loss => loss.tone === tone).map(({text, claim}, index) => {
        const backup = local?.find(each => each.name === claim?.name && each.namespace === claim.namespace)?.lastBackup;
        return <p key={index}>{text}{backup === '' && <b> Keelson has no backup of it.</b>}
          {backup && <b> Its last backup was <Age time={backup} suffix=" ago" />.</b>}</p>;
      })}</div>
      {tone === 'bad' && hasClaims && <p>The history cannot bring back the data of a volume.</p>}
    </Notice>)}</>;
}

/** Where data can be lost, the user has to type a word into `field` first. */
export function useConsent(
  losses: Loss[] | undefined, word: string, called = 'its name',
): {isGiven: boolean; field?: JSX.Element} {
  const [typed, setTyped] = useState('');
  return !losses?.some(({tone}) => tone === 'bad') ? {isGiven: losses !== undefined} : {
    isGiven: typed === word,
    field: <label class="field">Type {called} to confirm
      <input value={typed} spellcheck={false} autocapitalize="off"
        onInput={event => setTyped(event.currentTarget.value)} />
    </label>,
  };
}
