import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad} from '../../api/load';
import {withQuery} from '../../api/paths';
import {here, useParameter} from '../../app/location';
import {Confirm} from '../../ui/Confirm';
import {count, duration} from '../../ui/format';
import {Card, Facts} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {toast} from '../../ui/toasts';
import {call, leaseName, type StoreAccess} from './api';
import {escapeKey, type Bytes} from './bytes';
import {isKubernetesKey, KubernetesWarning} from './KubernetesWarning';
import {contains} from './ranges';

interface Lease {
  id: string;
  /** In seconds; negative if the lease does not exist. */
  left: number;
  granted: number;
  keys: Bytes[];
}

/** Each lease of a page needs a request. */
const PAGE = 20;
const KEYS_SHOWN_MAX = 200;
const PERIOD = 5000;

async function loadLease(id: string, withKeys: boolean, signal: AbortSignal): Promise<Lease> {
  const {TTL = '0', grantedTTL = '0', keys = []} =
    await call<{TTL?: string; grantedTTL?: string; keys?: string[]}>('read/lease', {ID: id, keys: withKeys}, signal);
  return {id, left: Number(TTL), granted: Number(grantedTTL), keys: keys.map(key => atob(key))};
}

async function loadPage(start: number, signal: AbortSignal): Promise<{total: number; leases: Lease[]}> {
  const {leases = []} = await call<{leases?: {ID: string}[]}>('read/leases', {}, signal);
  const ids = leases.map(lease => lease.ID).sort().slice(start, start + PAGE);
  const shown = await Promise.all(ids.map(id => loadLease(id, false, signal)));
  return {total: leases.length, leases: shown.filter(lease => lease.left >= 0)};
}

export function LeasesView({access}: {access: StoreAccess}): JSX.Element {
  const [selected] = useParameter('lease');
  const start = Math.max(0, Number(useParameter('start')[0]) || 0);
  const page = useLoad(signal => loadPage(start, signal), [start], PERIOD);
  return <div class={selected ? 'store-panes selected' : 'store-panes'}>
    <Card title={page.data ? count(page.data.total, 'lease') : 'Leases'} flush><Async of={page}>{({total, leases}) => <>
      {total === 0 && <Empty title="No leases">A lease deletes its keys unless a client keeps renewing it.</Empty>}
      {leases.length > 0 && <table>
        <thead><tr><th>ID</th><th>Expires in</th><th>Granted TTL</th></tr></thead>
        <tbody>{leases.map(({id, left, granted}) => <tr key={id} class={id === selected ? 'store-selected' : ''}>
          <td class="mono"><a href={here({lease: id})} aria-current={id === selected}>{leaseName(id)}</a></td>
          <td class="number">{duration(left * 1000)}</td>
          <td class="number muted">{duration(granted * 1000)}</td>
        </tr>)}</tbody>
      </table>}
      {(start > 0 || total > PAGE) && <footer class="row store-pages">
        {start > 0 && <a class="button" href={here({start: Math.max(0, start - PAGE)})}>Previous page</a>}
        {start + PAGE < total && <a class="button" href={here({start: start + PAGE})}>Next page</a>}
      </footer>}
    </>}</Async></Card>
    {selected && <LeaseDetails key={selected} id={selected} access={access} onChange={page.reload} />}
  </div>;
}

function LeaseDetails({id, access, onChange}: {id: string; access: StoreAccess; onChange: () => void}): JSX.Element {
  const loaded = useLoad(signal => loadLease(id, true, signal), [id], PERIOD);
  const [revoked, setRevoked] = useState<Lease>();
  const lease = loaded.data;
  const mayRevoke = lease && lease.left >= 0 && access.writes
    && lease.keys.every(key => contains(access.writable, key));
  return <Card title="Lease"
    actions={mayRevoke && <button class="danger" onClick={() => setRevoked(lease)}>Revoke</button>}>
    <Async of={loaded}>{({left, granted, keys}) => left < 0
      ? <Empty title="This lease has expired or was revoked" />
      : <div class="stack">
        <Facts entries={[
          ['ID', <code>{leaseName(id)}</code>], ['Expires in', duration(left * 1000)],
          ['Granted TTL', duration(granted * 1000)], ['Keys', keys.length],
        ]} />
        <ul class="store-keys">{keys.slice(0, KEYS_SHOWN_MAX).map(escapeKey).map(key => <li key={key} class="store-key">
          <a href={withQuery('/ui/store', {prefix: key.slice(0, key.lastIndexOf('/') + 1), key})}>{key}</a>
        </li>)}</ul>
        {keys.length > KEYS_SHOWN_MAX && <p class="muted">Only the first {KEYS_SHOWN_MAX} keys are shown.</p>}
      </div>}
    </Async>
    {revoked && <Revoke lease={revoked} onClose={() => {
      setRevoked(undefined);
      loaded.reload();
      onChange();
    }} />}
  </Card>;
}

function Revoke({lease: {id, keys}, onClose}: {lease: Lease; onClose: () => void}): JSX.Element {
  const [accepted, setAccepted] = useState(false);
  const isRisky = keys.some(isKubernetesKey);
  return <Confirm title={`Revoke lease ${leaseName(id)}?`} verb="Revoke" danger disabled={isRisky && !accepted}
    onConfirm={() => call('write/revoke', {ID: id}).then(() => toast('The lease was revoked.'))} onClose={onClose}>
    <p>This deletes all its keys. It has {count(keys.length, 'key')}.</p>
    {isRisky && <KubernetesWarning accepted={accepted} onAccept={setAccepted} />}
  </Confirm>;
}
