import type {JSX} from 'preact';
import {useAllowed, type Access} from '../api/access';
import {withQuery} from '../api/paths';
import {useSession} from '../api/session';
import {listLink} from './links';
import {useLocation, useNamespace} from './location';

interface Entry {
  section: string;
  label: string;
  path: string;
  access?: (namespace: string) => Access;
}

function list(section: string, label: string, group: string, resource: string, namespaced = true): Entry {
  return {
    section, label, path: listLink({group, resource}),
    access: namespace => ({verb: 'list', group, resource, namespace: namespaced ? namespace : ''}),
  };
}

const STORE: Entry[] = [
  {section: '', label: 'Store', path: '/ui/store'},
];

const CLUSTER: Entry[] = [
  {section: '', label: 'Overview', path: '/ui/'},
  {section: '', label: 'Changes', path: '/ui/history'},
  list('', 'Events', '', 'events'),
  list('Workloads', 'Pods', '', 'pods'),
  list('Workloads', 'Deployments', 'apps', 'deployments'),
  list('Workloads', 'StatefulSets', 'apps', 'statefulsets'),
  list('Workloads', 'DaemonSets', 'apps', 'daemonsets'),
  list('Workloads', 'Jobs', 'batch', 'jobs'),
  list('Workloads', 'CronJobs', 'batch', 'cronjobs'),
  list('Network and data', 'Services', '', 'services'),
  list('Network and data', 'Ingresses', 'networking.k8s.io', 'ingresses'),
  list('Network and data', 'ConfigMaps', '', 'configmaps'),
  list('Network and data', 'Secrets', '', 'secrets'),
  list('Network and data', 'Volume claims', '', 'persistentvolumeclaims'),
  list('Cluster', 'Nodes', '', 'nodes', false),
  list('Cluster', 'Namespaces', '', 'namespaces', false),
  {section: 'Cluster', label: 'All kinds', path: '/ui/kinds'},
  {section: 'Cluster', label: 'Store', path: '/ui/store',
    access: () => ({verb: 'post', path: '/keelson/v1/store/read/keys'})},
];

export function Navigation(): JSX.Element {
  const namespace = useNamespace();
  const {pathname} = useLocation();
  const all = useSession().mode === 'store' ? STORE : CLUSTER;
  const entries = useAllowed(all, entry => entry.access?.(namespace)) ?? all.filter(entry => !entry.access);
  const current = entries.findLast(({path}) => pathname === path || pathname.startsWith(`${path}/`));
  return <nav aria-label="Main">
    {[...new Set(entries.map(entry => entry.section))].map(section => <section key={section}>
      {section && <h2>{section}</h2>}
      {entries.filter(entry => entry.section === section).map(entry =>
        <a key={entry.path} href={withQuery(entry.path, {namespace})} aria-current={entry === current && 'page'}>
          {entry.label}
        </a>)}
    </section>)}
  </nav>;
}
