// How full volumes are, as the agents report it.
import {useCan} from '../../../api/access';
import {useOptionalRoute} from '../../../api/optionalRoute';
import {apiPath, core} from '../../../api/paths';
import type {Metadata} from '../../../api/types';

interface Statistics {
  pods?: {volume?: {pvcRef?: Metadata; usedBytes?: number; capacityBytes?: number}[]}[];
}

const NODES = core('nodes');
const PERIOD = 15_000;

/** The bytes in each local volume of a node. A volume that is not measured yet is left out. */
export function useLocalUsage(node: string | undefined): Map<string, number> {
  const {used = {}} = useAgent<{used?: Record<string, number>}>(node, 'volumes') ?? {};
  return new Map(Object.entries(used).filter(([, bytes]) => bytes >= 0));
}

/** CSI and NFS volumes are measured by a node that has mounted them. */
export function useMountedUsage(node?: string, claim?: Metadata): {usedBytes?: number; capacityBytes?: number} {
  return useAgent<Statistics>(node, 'stats/summary')?.pods?.flatMap(({volume}) => volume ?? [])
    .find(({pvcRef}) => pvcRef && pvcRef.name === claim?.name && pvcRef.namespace === claim.namespace) ?? {};
}

function useAgent<T>(node: string | undefined, page: string): T | undefined {
  const mayGet = useCan(node ? {verb: 'get', ...NODES, subresource: 'proxy', name: node} : undefined);
  const path = mayGet ? `${apiPath(NODES, undefined, node, 'proxy')}/${page}` : undefined;
  const {data, error} = useOptionalRoute<T>(path, PERIOD);
  return error ? undefined : data ?? undefined;
}
