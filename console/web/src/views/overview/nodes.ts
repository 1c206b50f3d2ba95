import {useCan} from '../../api/access';
import {useLiveList} from '../../api/live';
import type {Loaded} from '../../api/load';
import {core} from '../../api/paths';
import {isReady, type Node} from '../object/fields';

export const NODES = core('nodes');
const FENCED = 'Pods that request fencing were stopped, because the lease was not renewed.';

/** The data is null if the user may not list nodes. */
export function useNodes(): Loaded<Node[] | null> {
  const mayList = useCan({verb: 'list', ...NODES});
  const loaded = useLiveList<Node>(mayList ? NODES : undefined);
  return mayList === false ? {data: null} : loaded;
}

/** What is wrong with a node, if anything. */
export function complaintOf(node: Node): {reason: string; message?: string} | undefined {
  const conditions = node.status?.conditions ?? [];
  const failed = isReady(node) ? undefined : conditions.find(({type}) => type === 'Ready');
  if (node.spec?.taints?.some(({key}) => key === 'keelson.dev/fenced')) {
    return {reason: 'Fenced', message: `${FENCED} ${failed?.message ?? ''}`};
  }
  if (!isReady(node)) {
    return {reason: failed?.reason === 'MachineLost' ? 'MachineLost' : 'NotReady', message: failed?.message};
  }
  const pressure = conditions.find(({type, status}) => type.endsWith('Pressure') && status === 'True');
  return pressure && {reason: pressure.type, message: pressure.message};
}
