import type {JSX} from 'preact';
import {useCan} from '../../api/access';
import {useLoad} from '../../api/load';
import {listNames} from '../../api/names';
import {core} from '../../api/paths';
import {here, navigate, useParameter} from '../../app/location';

const CHOICES_MAX = 500;
const PERIOD = 30_000;

/** Empty while it loads, and for a user who may not list the resource. */
function useNames(resource: string, namespace?: string): string[] {
  const isAllowed = useCan({verb: 'list', group: '', resource, namespace});
  const {data} = useLoad(async signal =>
    isAllowed ? await listNames(core(resource), namespace, CHOICES_MAX, signal) : undefined,
  [resource, namespace, isAllowed], PERIOD);
  return data?.items.map(item => item.name) ?? [];
}

/** Chooses the pod from which the path starts. */
export function ClientChoice({namespace}: {namespace: string}): JSX.Element {
  const [from, setFrom] = useParameter('from');
  const fromNamespace = useParameter('fromNamespace')[0] || namespace;
  const namespaces = new Set([namespace, fromNamespace, ...useNames('namespaces')].sort());
  const pods = new Set([from, ...useNames('pods', fromNamespace)].sort());
  pods.delete('');
  const setNamespace = (name: string): void =>
    navigate(here({from: '', fromNamespace: name === namespace ? '' : name}), {replace: true});
  return <>
    <label class="row">
      <span class="muted">Client</span>
      <select aria-label="Client" value={from} onChange={event => setFrom(event.currentTarget.value)}>
        <option value="">Any client</option>
        {[...pods].map(name => <option key={name} value={name}>{name}</option>)}
      </select>
    </label>
    {namespaces.size > 1 && <label class="row">
      <span class="muted">in</span>
      <select aria-label="Client's namespace" value={fromNamespace}
        onChange={event => setNamespace(event.currentTarget.value)}>
        {[...namespaces].map(name => <option key={name} value={name}>{name}</option>)}
      </select>
    </label>}
  </>;
}
