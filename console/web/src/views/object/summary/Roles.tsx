import type {ComponentChildren, JSX} from 'preact';
import type {KubeObject} from '../../../api/types';
import {useNamespace} from '../../../app/location';
import {Badge, Card, Facts} from '../../../ui/layout';
import {Async} from '../../../ui/states';
import type {Selector} from '../fields';
import type {ObjectTabProps} from '../props';
import {RBAC, rbac, scopeOf, subjectsOf, useBindings, type Bindings, type RoleBinding, type Subject} from './bindings';
import {KindLink} from './Link';
import {useReadableObject} from './readable';
import {Rows} from './Rows';
import {selected} from './selectorWords';

interface Rule {
  verbs?: string[];
  apiGroups?: string[];
  resources?: string[];
  resourceNames?: string[];
  nonResourceURLs?: string[];
}

interface AnyRole extends KubeObject {
  rules?: Rule[] | null;
  aggregationRule?: {clusterRoleSelectors?: Selector[]};
}

interface GrantsProps {
  title: string;
  bindings: Bindings;
  includes: (binding: RoleBinding, subject: Subject) => boolean;
  showsRole?: boolean;
}

/** A Role or a ClusterRole. */
export function Role({kind, object}: ObjectTabProps): JSX.Element {
  const {metadata, rules, aggregationRule} = object as AnyRole;
  const bindings = useBindings(useNamespace(), !kind.namespaced);
  const sources = aggregationRule?.clusterRoleSelectors?.map(selector => selected('ClusterRoles', selector));
  return <>
    <Rules rules={rules} remark={sources && `These rules are collected from ${sources.join(', and from ')}.`} />
    <Grants title="Bound to" bindings={bindings}
      includes={({roleRef}) => roleRef.kind === kind.kind && roleRef.name === metadata.name} />
  </>;
}

/** A RoleBinding or a ClusterRoleBinding. */
export function Binding({object}: ObjectTabProps): JSX.Element {
  const binding = object as RoleBinding;
  const {metadata: {namespace}, roleRef} = binding;
  const isLocal = roleRef.kind === 'Role';
  const role = useReadableObject<AnyRole>(
    rbac(isLocal ? 'roles' : 'clusterroles'), isLocal ? namespace : undefined, roleRef.name);
  const subjects = subjectsOf(binding);
  return <>
    <Card title="Grant">
      <Facts entries={[
        ['Role', <>{roleLink(binding)} {role === null && <Badge tone="warn">Does not exist</Badge>}</>],
        ['Applies in', scopeOf(binding)],
        ['Subjects', subjects.length === 0 ? 'None' : subjects.map(subject => <div>{subjectLink(subject)}</div>)],
      ]} />
    </Card>
    {role && <Rules rules={role.rules}
      remark={namespace && `This binding grants them only for requests in the namespace ${namespace}.`} />}
  </>;
}

function Rules({rules, remark}: {rules: AnyRole['rules']; remark?: string}): JSX.Element {
  const list = (words: string[] | undefined, all: string): ComponentChildren =>
    words?.includes('*') ? <Badge tone="warn">{all}</Badge> : words?.join(', ');
  return <Card title="Rules" flush>
    <Rows columns={['Resources', 'API groups', 'Only named', 'Verbs']} items={rules ?? []}
      absence="This role has no rules, so it allows nothing."
      cells={({resources, nonResourceURLs, apiGroups, resourceNames, verbs}) => [
        list(resources, 'All resources') || list(nonResourceURLs, 'All non-resource URLs'),
        list(apiGroups?.map(group => group || '"" (core)'), 'All groups'),
        // A star is no wildcard here.
        resourceNames?.map(name => name || '""').join(', '),
        list(verbs, 'All verbs'),
      ]} />
    {remark && <p class="remark">{remark}</p>}
  </Card>;
}

/** Who has which role where, with a row for each subject of a binding. */
export function Grants({title, bindings, includes, showsRole}: GrantsProps): JSX.Element {
  const data = bindings.data?.flatMap(binding =>
    subjectsOf(binding).filter(subject => includes(binding, subject)).map(subject => ({binding, subject})));
  return <Card title={title} flush>
    <Async of={{data, error: bindings.error}}>{grants => (grants.length > 0 || !bindings.hidden) &&
      <Rows columns={['Role', 'Subject', 'Applies in', 'Binding']} items={grants} absence="No bindings."
        cells={({binding, binding: {metadata: {namespace, name}}, subject}) => [
          showsRole && roleLink(binding), subjectLink(subject), scopeOf(binding),
          <KindLink group={RBAC} kind={`${namespace ? '' : 'Cluster'}RoleBinding`} namespace={namespace} name={name} />,
        ]} />}
    </Async>
    {bindings.hidden && <p class="remark">You may not list {bindings.hidden}, so they are not shown.</p>}
  </Card>;
}

function roleLink({metadata, roleRef}: RoleBinding): JSX.Element {
  return <KindLink {...roleRef} group={RBAC} namespace={metadata.namespace} />;
}

function subjectLink(subject: Subject): ComponentChildren {
  const {kind, namespace, name} = subject;
  return kind === 'ServiceAccount' ? <KindLink {...subject} text={`${namespace}/${name}`} /> : `${kind} ${name}`;
}
