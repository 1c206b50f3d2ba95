import {can, useCan} from '../../../api/access';
import {kindOf, useKinds} from '../../../api/discovery';
import {ApiError, isTransient, request} from '../../../api/http';
import {useLoad, type Loaded} from '../../../api/load';
import {apiPath, withQuery} from '../../../api/paths';
import type {Kind, KubeObject, Metadata, OwnerReference} from '../../../api/types';
import {isCustom} from '../../../app/pages';
import {useLiveTable} from '../../list/liveTable';
import {AS_TABLE, tableOf, type Table, type TableResponse} from '../../list/table';
import {podSelector} from '../../logs/selector';
import {idOf} from '../fields';

export interface Owner {
  reference: OwnerReference;
  isMissing?: boolean;
}

export interface Candidates extends Table {
  kind: Kind;
}

/** The children that built-in controllers create, except pods and Jobs, which have a table of their own. */
const CHILDREN: Record<string, string> = {
  'deployments.apps': 'replicasets.apps',
  'services': 'endpointslices.discovery.k8s.io',
};

/** What operators usually create, besides objects of their own group. */
const OPERATED = new Set([
  'deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'replicationcontrollers',
  'jobs.batch', 'cronjobs.batch', 'services', 'pods', 'configmaps', 'secrets', 'persistentvolumeclaims',
  'serviceaccounts', 'ingresses.networking.k8s.io', 'poddisruptionbudgets.policy',
]);
const OWNER_LEVELS = 6;
export const SEARCHED_PER_KIND = 500;
export const SEARCH_PERIOD = 15_000;

export function mainOwner({ownerReferences = []}: Metadata): OwnerReference | undefined {
  return ownerReferences.find(each => each.controller) ?? ownerReferences[0];
}

/** The chain of owners, the topmost first. It ends at an owner that the user may not read. */
export function useOwners({metadata}: KubeObject): Owner[] {
  const direct = mainOwner(metadata);
  const {data} = useLoad(async signal => {
    const owners: Owner[] = [];
    for (let reference = direct; reference && owners.length < OWNER_LEVELS;) {
      const found = await read(reference, metadata.namespace, signal);
      owners.unshift({reference, isMissing: found === null});
      reference = found ? mainOwner(found) : undefined;
    }
    return owners;
  }, [direct?.uid]);
  return data ?? (direct ? [{reference: direct}] : []);
}

/** Null if the owner no longer exists, and undefined if it cannot be read. */
async function read(
  owner: OwnerReference, namespace: string | undefined, signal: AbortSignal,
): Promise<Metadata | null | undefined> {
  const kind = kindOf(owner);
  try {
    const path = kind && apiPath(kind, kind.namespaced ? namespace : undefined, owner.name);
    const found = path ? await request<KubeObject>(path, {signal}) : undefined;
    return found && (found.metadata.uid === owner.uid ? found.metadata : null);
  } catch (cause) {
    if (isTransient(cause)) {
      throw cause;
    }
    return cause instanceof ApiError && cause.status === 404 ? null : undefined;
  }
}

/** The tables in which the object's descendants are. The API cannot select by owner. */
export function useCandidates(kind: Kind, object: KubeObject): {tables: Candidates[]; error?: Error} {
  const kinds = useKinds();
  const child = kinds.find(each => idOf(each) === CHILDREN[idOf(kind)]);
  const {name, namespace} = object.metadata;
  const labelSelector = idOf(kind) === 'services'
    ? `kubernetes.io/service-name=${name}` : podSelector(object);
  const operated = !isCustom(kind) ? [] : kinds.filter(each => each.verbs.includes('list')
    && (each.group === kind.group || OPERATED.has(idOf(each))) && (each.namespaced || !kind.namespaced));
  const results = [
    useWatched(child, namespace, labelSelector),
    useLoad(signal => search(operated, namespace, signal), [], operated.length > 0 ? SEARCH_PERIOD : undefined),
  ];
  return {tables: results.flatMap(({data = []}) => data), error: results.find(({error}) => error)?.error};
}

function useWatched(kind: Kind | undefined, namespace = '', labelSelector = ''): Loaded<Candidates[]> {
  const mayList = useCan(kind && {verb: 'list', ...kind, namespace});
  const {data, error} = useLiveTable(mayList ? kind : undefined, {namespace, labelSelector});
  return {data: kind && data && [{...data, kind}], error};
}

async function search(kinds: Kind[], namespace: string | undefined, signal: AbortSignal): Promise<Candidates[]> {
  const tables = await Promise.all(kinds.map(async kind => {
    const path = withQuery(apiPath(kind, namespace), {limit: SEARCHED_PER_KIND});
    return await can({verb: 'list', ...kind, namespace})
      ? [{...tableOf(await request<TableResponse>(path, {signal, accept: AS_TABLE})), kind}] : [];
  }));
  return tables.flat();
}
