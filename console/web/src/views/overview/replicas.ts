import type {PersistentVolume} from '../object/fields';

/** One copy of a replicated volume. */
export interface Copy {
  node: string;
  state: string;
  isCurrent: boolean;
  problem?: string;
}

interface StoredCopy {
  node: string;
  endpoint?: {key?: string};
  bytes?: number;
  status?: {behindBytes?: number; problem?: string};
}

interface Roles {
  primary?: string;
  current?: string[];
}

/** None unless the volume is replicated. The states are those of "keelson volumes". */
export function copiesOf({metadata, spec, status}: PersistentVolume): Copy[] {
  const isDeleting = status?.phase === 'Released' && spec?.persistentVolumeReclaimPolicy === 'Delete';
  try {
    const {roles = {}, copies = []} =
      JSON.parse(metadata.annotations?.['keelson.dev/replicas'] ?? '{}') as {roles?: Roles; copies?: StoredCopy[]};
    return copies.map(copy => ({
      node: copy.node, state: isDeleting ? 'Deleting' : stateOf(copy, roles),
      isCurrent: !isDeleting && (roles.current?.includes(copy.node) ?? false), problem: copy.status?.problem,
    }));
  } catch {
    return [];
  }
}

function stateOf({node, endpoint, bytes = 0, status}: StoredCopy, {primary, current = []}: Roles): string {
  if (status?.problem) {
    return 'Failing';
  }
  if (!endpoint?.key || current.length === 0) {
    return 'Creating';
  }
  if (current.includes(node)) {
    return node === primary ? 'Primary' : 'Current';
  }
  const behind = Math.min(status?.behindBytes ?? 0, bytes);
  return behind > 0 ? `Syncing ${Math.floor(100 - 100 * behind / bytes)}%` : 'Outdated';
}
