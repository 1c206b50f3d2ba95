import type {JSX} from 'preact';
import {can} from '../../../api/access';
import {useKinds} from '../../../api/discovery';
import {request} from '../../../api/http';
import {useLoad, type Loaded} from '../../../api/load';
import {apiPath, withQuery} from '../../../api/paths';
import type {Kind, KubeObject, Metadata} from '../../../api/types';
import {Card} from '../../../ui/layout';
import {Async} from '../../../ui/states';
import {pluralOf} from '../../list/names';
import {idOf} from '../fields';
import type {ObjectTabProps} from '../props';
import {KindLink} from './Link';
import {templateUses, usesOf} from './references';
import {SEARCHED_PER_KIND, SEARCH_PERIOD} from './relatives';
import {Rows} from './Rows';

/** What the search of one kind has found. */
interface Found {
  kind: Kind;
  users: (ObjectTabProps & {uses: string[]})[];
  gap?: 'forbidden' | 'truncated';
}

const WORKLOADS = [
  'deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'replicationcontrollers', 'cronjobs.batch', 'jobs.batch',
  'pods',
];
const SECRET_USERS = ['ingresses.networking.k8s.io', 'serviceaccounts', ...WORKLOADS];

export function UsedBy({kind, object}: ObjectTabProps): JSX.Element {
  return <Users kind={kind.kind} target={object.metadata} />;
}

/** The objects that name the target. The API cannot select them, so its namespace is searched. */
function useUsers(targetKind: string, target: Metadata): Loaded<Found[]> {
  const all = useKinds();
  const kinds = (targetKind === 'Secret' ? SECRET_USERS : WORKLOADS)
    .flatMap(id => all.filter(kind => idOf(kind) === id));
  return useLoad(signal => Promise.all(kinds.map(kind => search(kind, targetKind, target, signal))),
    [targetKind, target.namespace, target.name], SEARCH_PERIOD);
}

async function search(kind: Kind, targetKind: string, target: Metadata, signal: AbortSignal): Promise<Found> {
  if (!await can({verb: 'list', ...kind, namespace: target.namespace})) {
    return {kind, users: [], gap: 'forbidden'};
  }
  const {metadata, items} = await request<{metadata: {continue?: string}; items: KubeObject[] | null}>(
    withQuery(apiPath(kind, target.namespace), {limit: SEARCHED_PER_KIND}), {signal});
  const users = (items ?? []).flatMap(object => {
    const uses = [...usesOf({kind, object}), ...templateUses({kind, object}, target.name)]
      .filter(use => use.kind === targetKind && use.name === target.name).map(use => use.as);
    return uses.length > 0 ? [{kind, object, uses: [...new Set(uses)]}] : [];
  });
  return {kind, users, gap: metadata.continue ? 'truncated' : undefined};
}

export function Users(props: {kind: string; target: Metadata}): JSX.Element {
  const found = useUsers(props.kind, props.target);
  const [forbidden, truncated] = ['forbidden', 'truncated'].map(wanted =>
    found.data?.filter(({gap}) => gap === wanted).map(({kind}) => pluralOf(kind)).join(', '));
  return <Card title="Used by" flush>
    <Async of={found}>{all => <Rows columns={['Object', 'Used as']} items={all.flatMap(({users}) => users)}
      absence="No use was found. Custom resources and programs that call the API are not checked."
      cells={({kind: {group, kind}, object: {metadata: {namespace, name}}, uses}) =>
        [<KindLink group={group} kind={kind} namespace={namespace} name={name} />, uses.join(', ')]} />}
    </Async>
    {forbidden && <p class="remark">Not searched, because you may not list them: {forbidden}.</p>}
    {truncated && <p class="remark">Only the first {SEARCHED_PER_KIND} were searched of: {truncated}.</p>}
  </Card>;
}
