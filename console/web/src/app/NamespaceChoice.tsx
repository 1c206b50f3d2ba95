import type {JSX} from 'preact';
import {useEffect} from 'preact/hooks';
import {useCan} from '../api/access';
import {useLiveList} from '../api/live';
import {core} from '../api/paths';
import {useConfinement} from './confinement';
import {here, navigate, useLocation, useNamespace} from './location';

const NAMESPACES = core('namespaces');

export function NamespaceChoice(): JSX.Element | null {
  const namespace = useNamespace();
  const {pathname} = useLocation();
  const mayList = useCan({verb: 'list', ...NAMESPACES});
  const names = useLiveList(mayList ? NAMESPACES : undefined).data?.map(each => each.metadata.name) ?? [];

  // A user who is confined to a namespace would see nothing without one.
  const {home, usable = []} = useConfinement(namespace) ?? {};
  useEffect(() => {
    if (home && !namespace) {
      navigate(here({namespace: home}), {replace: true});
    }
  }, [home, namespace]);

  function choose(next: string): void {
    // The object of this page is not in the other namespace, so its list is shown.
    const list = /^(\/ui\/r\/[^/]+\/[^/]+)\/./.exec(pathname)?.[1];
    navigate(list ? `${list}${next && `?namespace=${encodeURIComponent(next)}`}` : here({namespace: next}));
  }

  if (mayList === false) {
    return <>
      <input key={namespace} aria-label="Namespace" class="namespace" placeholder="Namespace" list="usable-namespaces"
        defaultValue={namespace} onChange={event => choose(event.currentTarget.value.trim())} />
      <datalist id="usable-namespaces">{usable.map(name => <option key={name} value={name} />)}</datalist>
    </>;
  }
  return <select aria-label="Namespace" class="namespace" value={namespace}
    onChange={event => choose(event.currentTarget.value)}>
    {!home && <option value="">All namespaces</option>}
    {[...new Set([namespace, ...names])].filter(Boolean).sort().map(name =>
      <option key={name} value={name}>{name}</option>)}
  </select>;
}
