import type {ComponentChildren, JSX} from 'preact';
import {useLayoutEffect, useState} from 'preact/hooks';
import {useAllowed} from '../api/access';
import {useKinds} from '../api/discovery';
import {withQuery} from '../api/paths';
import {useSession} from '../api/session';
import {Icon} from '../ui/Icon';
import {useLocation, useNamespace} from './location';
import {CLUSTER_PAGES, DEFINITIONS, STORE_PAGES, entryOf, isCustom, type Entry} from './pages';

const OPEN_AT_FIRST = ['Workloads', 'Network', 'Configuration', 'Cluster'];
/** Each costs a permission review, unless the user is an administrator. */
const MOST_CUSTOM_KINDS = 100;

export function Navigation(): JSX.Element {
  const isStore = useSession().mode === 'store';
  return <nav aria-label="Main">
    <Sections entries={useEntries(isStore ? STORE_PAGES : CLUSTER_PAGES)} />
    {!isStore && <CustomResources />}
  </nav>;
}

function useEntries(all: Entry[]): Entry[] {
  const namespace = useNamespace();
  return useAllowed(all, entry => entry.access?.(namespace)) ?? all.filter(entry => !entry.access);
}

function useCurrent(entries: Entry[]): Entry | undefined {
  const {pathname} = useLocation();
  return entries.find(({path}) => pathname === path || pathname.startsWith(`${path}/`));
}

function CustomResources(): JSX.Element | null {
  const namespace = useNamespace();
  const all = useKinds().filter(kind => isCustom(kind) && kind.verbs.includes('list')).map(entryOf)
    .sort((a, b) => a.path.localeCompare(b.path));
  const entries = useEntries([DEFINITIONS, ...all.slice(0, MOST_CUSTOM_KINDS)]);
  return entries.length === 0 ? null : <Group title="Custom resources" entries={entries}>
    <Sections entries={entries} />
    {all.length > MOST_CUSTOM_KINDS && <a href={withQuery('/ui/kinds', {namespace})}>More kinds…</a>}
  </Group>;
}

function Sections({entries}: {entries: Entry[]}): JSX.Element {
  const namespace = useNamespace();
  const current = useCurrent(entries);
  return <>{[...new Set(entries.map(entry => entry.section))].map(section => {
    const members = entries.filter(entry => entry.section === section);
    const links = members.map(entry => <a key={entry.path} class="truncate" href={withQuery(entry.path, {namespace})}
      aria-current={entry === current && 'page'}>{entry.label}</a>);
    return section ? <Group key={section} title={section} entries={members}>{links}</Group> : links;
  })}</>;
}

interface GroupProps {
  title: string;
  entries: Entry[];
  children: ComponentChildren;
}

/** Stays as the user has left it, but opens for the time that one of its pages is shown. */
function Group({title, entries, children}: GroupProps): JSX.Element {
  const key = `keelson-sidebar-${title}`;
  const hasCurrent = useCurrent(entries) !== undefined;
  const opens = (): boolean =>
    hasCurrent || (localStorage.getItem(key) ?? String(OPEN_AT_FIRST.includes(title))) === 'true';
  const [isOpen, setOpen] = useState(opens);
  useLayoutEffect(() => setOpen(opens()), [hasCurrent]);

  function toggle(): void {
    localStorage.setItem(key, String(!isOpen));
    setOpen(!isOpen);
  }

  return <section>
    <button class="quiet" aria-expanded={isOpen} title={title} onClick={toggle}>
      <span class="truncate">{title}</span><Icon name={isOpen ? 'down' : 'right'} size={12} />
    </button>
    {isOpen && children}
  </section>;
}
