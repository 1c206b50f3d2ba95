import {useCan} from '../../api/access';
import {request} from '../../api/http';
import {find} from '../../api/live';
import {useLoad, type Loaded} from '../../api/load';
import {apiPath, core, withQuery} from '../../api/paths';
import type {KubeObject} from '../../api/types';
import type {PersistentVolume} from '../object/fields';
import {copiesOf, type Copy} from './replicas';

const VOLUMES = core('persistentvolumes');
const CONFIG_MAPS = core('configmaps');
const CATALOG = withQuery(apiPath(CONFIG_MAPS, 'kube-system'), {labelSelector: 'keelson.dev/volume-backups'});

export interface Backup {
  snapshot?: string;
  time: string;
  /** The directory or S3 URL that has the volume's repository. */
  base?: string;
  /** Whether it belongs to a named backup, which is never deleted. */
  pinned?: boolean;
}

interface ConfigMap extends KubeObject {
  data?: {record?: string};
}

/** The running or last move or restore of a volume. */
export interface Transfer {
  kind: 'MOVE' | 'RESTORE' | 'REPLICATE';
  phase: string;
  source?: string;
  target?: string;
  message?: string;
}

export interface LocalClaim {
  namespace: string;
  name: string;
  /** Empty if it has none. */
  lastBackup: string;
  size?: string;
  node?: string;
  transfer?: Transfer;
  copies: Copy[];
}

/** Those without a backup come first, and then the oldest. Empty if the user may not read the catalog. */
export function useLocalClaims(isNeeded = true): Loaded<LocalClaim[]> {
  const mayListVolumes = useCan(isNeeded ? {verb: 'list', ...VOLUMES} : undefined);
  const mayListCatalog = useCan(isNeeded ? {verb: 'list', ...CONFIG_MAPS, namespace: 'kube-system'} : undefined);
  const mayList = mayListVolumes && mayListCatalog;
  return useLoad(async signal => mayList ? await localClaims(signal) : [], [mayList], mayList ? 15_000 : undefined);
}

/** Newest first. There is no data if the user may not read the catalog. */
export function useBackups(volume: string): Loaded<Backup[] | undefined> {
  const name = entryName(volume);
  const mayGet = useCan({verb: 'get', ...CONFIG_MAPS, namespace: 'kube-system', name});
  const path = mayGet ? apiPath(CONFIG_MAPS, 'kube-system', name) : undefined;
  return useLoad(async signal => path ? backupsIn(await find<ConfigMap>(path, signal)) : undefined, [path],
    path ? 15_000 : undefined);
}

/** Whether it is a local or replicated volume. Only such volumes are backed up and moved. */
export function isLocal({metadata}: PersistentVolume): boolean {
  const provisioner = metadata.annotations?.['pv.kubernetes.io/provisioned-by'] ?? '';
  return ['local.keelson.dev', 'replicated.keelson.dev'].includes(provisioner);
}

export function transferOf({metadata}: PersistentVolume): Transfer | undefined {
  try {
    const transfer = JSON.parse(metadata.annotations?.['keelson.dev/transfer'] ?? '{}') as Transfer;
    return ['MOVE', 'RESTORE', 'REPLICATE'].includes(transfer.kind) ? transfer : undefined;
  } catch {
    // The server ignores a malformed annotation too.
    return undefined;
  }
}

/** The node of a volume that an agent has provisioned. */
export function nodeOf(volume: PersistentVolume): string | undefined {
  const [term] = volume.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return isLocal(volume) ? term?.matchExpressions?.[0]?.values?.[0] : undefined;
}

async function localClaims(signal: AbortSignal): Promise<LocalClaim[]> {
  const [volumes, catalog] = await Promise.all([
    request<{items: PersistentVolume[] | null}>(withQuery(apiPath(VOLUMES), {resourceVersion: 0}), {signal}),
    request<{items: ConfigMap[] | null}>(withQuery(CATALOG, {resourceVersion: 0}), {signal}),
  ]);
  const times = new Map((catalog.items ?? []).map(entry => [entry.metadata.name, backupsIn(entry)[0]?.time]));
  return (volumes.items ?? []).filter(isLocal).flatMap(volume => {
    const {metadata, spec, status} = volume;
    return status?.phase === 'Bound' && spec?.claimRef ? [{
      ...spec.claimRef, lastBackup: times.get(entryName(metadata.name)) ?? '', size: spec.capacity?.['storage'],
      node: nodeOf(volume), transfer: transferOf(volume), copies: copiesOf(volume),
    }] : [];
  }).sort((a, b) => a.lastBackup.localeCompare(b.lastBackup) || a.name.localeCompare(b.name));
}

function entryName(volume: string): string {
  return `keelson-volume-${volume}`;
}

function backupsIn(entry: ConfigMap | null): Backup[] {
  try {
    const {copies = []} = JSON.parse(entry?.data?.record ?? '{}') as {copies?: Backup[]};
    return copies.filter(({time}) => typeof time === 'string');
  } catch {
    return [];
  }
}
