// The pages that the sidebar and the search offer.
import type {Access} from '../api/access';
import type {Kind} from '../api/types';
import {pluralOf} from '../views/list/names';
import {listLink} from './links';

export interface Entry {
  section: string;
  label: string;
  path: string;
  access?: (namespace: string) => Access;
}

const NETWORKING = 'networking.k8s.io';
const RBAC = 'rbac.authorization.k8s.io';

/** Discovery does not mark custom resources, and few users may list their definitions. */
const BUILT_IN_GROUPS = [
  'admissionregistration', 'apiextensions', 'apiregistration', 'authentication', 'authorization', 'certificates',
  'coordination', 'discovery', 'events', 'flowcontrol.apiserver', 'internal.apiserver', 'metrics', 'networking', 'node',
  'rbac.authorization', 'resource', 'scheduling', 'storage', 'storagemigration',
].map(name => `${name}.k8s.io`);

export function isCustom({group}: Kind): boolean {
  return group.includes('.') && !BUILT_IN_GROUPS.includes(group);
}

function list(section: string, label: string, group: string, resource: string, namespaced = true): Entry {
  return {
    section, label, path: listLink({group, resource}),
    access: namespace => ({verb: 'list', group, resource, namespace: namespaced ? namespace : ''}),
  };
}

/** The table of a kind, in the section of its API group. */
export function entryOf(kind: Kind): Entry {
  return list(kind.group, pluralOf(kind), kind.group, kind.resource, kind.namespaced);
}

export const STORE_PAGES: Entry[] = [
  {section: '', label: 'Store', path: '/ui/store'},
];

export const CLUSTER_PAGES: Entry[] = [
  {section: '', label: 'Overview', path: '/ui/'},
  {section: '', label: 'Changes', path: '/ui/history'},
  list('', 'Events', '', 'events'),
  list('Workloads', 'Pods', '', 'pods'),
  list('Workloads', 'Deployments', 'apps', 'deployments'),
  list('Workloads', 'StatefulSets', 'apps', 'statefulsets'),
  list('Workloads', 'DaemonSets', 'apps', 'daemonsets'),
  list('Workloads', 'Jobs', 'batch', 'jobs'),
  list('Workloads', 'CronJobs', 'batch', 'cronjobs'),
  list('Network', 'Services', '', 'services'),
  list('Network', 'Ingresses', NETWORKING, 'ingresses'),
  list('Network', 'Network policies', NETWORKING, 'networkpolicies'),
  list('Configuration', 'ConfigMaps', '', 'configmaps'),
  list('Configuration', 'Secrets', '', 'secrets'),
  list('Storage', 'Volume claims', '', 'persistentvolumeclaims'),
  list('Storage', 'Volumes', '', 'persistentvolumes', false),
  list('Storage', 'Storage classes', 'storage.k8s.io', 'storageclasses', false),
  list('Access control', 'Service accounts', '', 'serviceaccounts'),
  list('Access control', 'Roles', RBAC, 'roles'),
  list('Access control', 'Role bindings', RBAC, 'rolebindings'),
  list('Access control', 'Cluster roles', RBAC, 'clusterroles', false),
  list('Access control', 'Cluster role bindings', RBAC, 'clusterrolebindings', false),
  list('Cluster', 'Nodes', '', 'nodes', false),
  list('Cluster', 'Namespaces', '', 'namespaces', false),
  {section: 'Cluster', label: 'All kinds', path: '/ui/kinds'},
  {section: 'Cluster', label: 'Store', path: '/ui/store',
    access: () => ({verb: 'post', path: '/keelson/v1/store/read/keys'})},
];

export const DEFINITIONS = list('', 'Definitions', 'apiextensions.k8s.io', 'customresourcedefinitions', false);
