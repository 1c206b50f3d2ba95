import {useCan} from '../../../api/access';
import type {Loaded} from '../../../api/load';
import type {KubeObject, Metadata, Resource} from '../../../api/types';
import {useReadableList} from './readable';

export interface Subject {
  kind: string;
  name: string;
  namespace?: string;
}

/** Or a ClusterRoleBinding, which has no namespace. */
export interface RoleBinding extends KubeObject {
  roleRef: {kind: string; name: string};
  subjects?: Subject[];
}

export interface Bindings extends Loaded<RoleBinding[]> {
  /** What the user may not list, or "". */
  hidden: string;
}

export const RBAC = 'rbac.authorization.k8s.io';

export function rbac(resource: string): Resource {
  return {group: RBAC, version: 'v1', resource};
}

/** The bindings of a namespace and, with `everywhere`, all others that the user may list. */
export function useBindings(namespace: string | undefined, everywhere: boolean): Bindings {
  const mayListAll = useCan(everywhere ? {verb: 'list', ...rbac('rolebindings')} : undefined);
  const local = useReadableList<RoleBinding>(rbac('rolebindings'), mayListAll ? {} : {namespace});
  const global = useReadableList<RoleBinding>(everywhere ? rbac('clusterrolebindings') : undefined);
  const isLoaded = mayListAll !== undefined && [local, global].every(list => list === null || list?.data);
  const hidden = [
    local === null ? 'RoleBindings' : everywhere && !mayListAll && 'RoleBindings of other namespaces',
    everywhere && global === null && 'ClusterRoleBindings',
  ];
  return {
    data: isLoaded ? [...local?.data ?? [], ...global?.data ?? []] : undefined,
    error: local?.error ?? global?.error,
    hidden: isLoaded ? hidden.filter(Boolean).join(' or ') : '',
  };
}

/** A service account without a namespace is in that of the binding. */
export function subjectsOf({metadata, subjects = []}: RoleBinding): Subject[] {
  return subjects.map(subject => ({...subject, namespace: subject.namespace || metadata.namespace}));
}

/** A service account is also a user, and a member of three groups. */
export function includesAccount(subject: Subject, {namespace, name}: Metadata): boolean {
  const names: Record<string, string[]> = {
    ServiceAccount: subject.namespace === namespace ? [name] : [],
    User: [`system:serviceaccount:${namespace}:${name}`],
    Group: ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
  return names[subject.kind]?.includes(subject.name) ?? false;
}

export function scopeOf({metadata: {namespace}}: RoleBinding): string {
  return namespace ? `Namespace ${namespace}` : 'The whole cluster';
}
