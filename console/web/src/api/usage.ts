// What pods and nodes use now, from metrics.k8s.io.
import {useCan} from './access';
import {useKinds} from './discovery';
import {request} from './http';
import type {Selection} from './live';
import {useLoad} from './load';
import {apiPath, withQuery} from './paths';
import {quantity} from './quantity';
import type {KubeObject} from './types';

/** In cores and bytes. */
export interface Usage {
  cpu: number;
  memory: number;
}

export interface ObjectUsage extends Usage {
  /** Empty for a node. */
  containers: (Usage & {name: string})[];
}

type Measured = 'pods' | 'nodes';
type Quantities = Partial<Record<keyof Usage, string>>;

interface Metrics extends KubeObject {
  usage?: Quantities;
  containers?: {name: string; usage?: Quantities}[] | null;
}

const GROUP = 'metrics.k8s.io';
const PERIOD = 15_000;
const SHARED_MILLISECONDS = 5000;
const NONE = new Map<string, ObjectUsage>();
const recent = new Map<string, Promise<Map<string, ObjectUsage>>>();

/** Undefined while it loads, and without metrics or the permission. */
export function useUsage(resource: Measured, namespace: string | undefined, name: string): ObjectUsage | undefined {
  return useMetrics(resource, {namespace, name})?.get(`${namespace ?? ''}/${name}`);
}

/** By "namespace/name", or "/name" for nodes. Undefined if the cluster has no metrics, or the user no permission. */
export function useMetrics(
  resource: Measured | undefined, {namespace, name, labelSelector}: Selection & {name?: string},
): Map<string, ObjectUsage> | undefined {
  const kind = useKinds().find(each => each.group === GROUP && each.resource === resource);
  const mayRead = useCan(kind && {verb: name ? 'get' : 'list', ...kind, namespace, name});
  const path = kind && mayRead ? withQuery(apiPath(kind, namespace, name), {labelSelector}) : undefined;
  const {data} = useLoad(async () => path ? await shared(path) : NONE, [path], path ? PERIOD : undefined);
  return path ? data ?? NONE : undefined;
}

/** Several cards of a page show the same metrics. With one response, their numbers agree. */
function shared(path: string): Promise<Map<string, ObjectUsage>> {
  let usage = recent.get(path);
  if (!usage) {
    usage = load(path, AbortSignal.timeout(PERIOD));
    recent.set(path, usage);
    setTimeout(() => recent.delete(path), SHARED_MILLISECONDS);
  }
  return usage;
}

async function load(path: string, signal: AbortSignal): Promise<Map<string, ObjectUsage>> {
  // After a failure, the old numbers must not pass for current ones.
  const response = await request<Metrics | {items: Metrics[] | null}>(path, {signal}).catch(() => ({items: []}));
  return new Map(('items' in response ? response.items ?? [] : [response])
    .map(item => [`${item.metadata.namespace ?? ''}/${item.metadata.name}`, usageOf(item)]));
}

function usageOf(metrics: Metrics): ObjectUsage {
  const containers = (metrics.containers ?? []).map(({name, usage}) => ({name, ...parse(usage)}));
  const total = containers.reduce<Usage>(
    (sum, each) => ({cpu: sum.cpu + each.cpu, memory: sum.memory + each.memory}), parse(metrics.usage));
  return {...total, containers};
}

function parse({cpu, memory}: Quantities = {}): Usage {
  return {cpu: quantity(cpu) ?? 0, memory: quantity(memory) ?? 0};
}
