import {useCan} from '../../api/access';
import {request} from '../../api/http';
import {useLoad, type Loaded} from '../../api/load';
import {apiPath, core, withQuery} from '../../api/paths';
import type {KubeObject} from '../../api/types';

const VOLUMES = core('persistentvolumes');
const CONFIG_MAPS = core('configmaps');
const CATALOG = withQuery(apiPath(CONFIG_MAPS, 'kube-system'), {labelSelector: 'keelson.dev/volume-backups'});

interface PersistentVolume extends KubeObject {
  spec?: {claimRef?: {namespace: string; name: string}};
  status?: {phase?: string};
}

interface ConfigMap extends KubeObject {
  data?: {record?: string};
}

export interface LocalClaim {
  namespace: string;
  name: string;
  /** Empty if it has none. */
  lastBackup: string;
}

/** Those without a backup come first, and then the oldest. Empty if the user may not read the catalog. */
export function useLocalClaims(): Loaded<LocalClaim[]> {
  const mayListVolumes = useCan({verb: 'list', ...VOLUMES});
  const mayListCatalog = useCan({verb: 'list', ...CONFIG_MAPS, namespace: 'kube-system'});
  const mayList = mayListVolumes && mayListCatalog;
  return useLoad(async signal => mayList ? await localClaims(signal) : [], [mayList], mayList ? 15_000 : undefined);
}

async function localClaims(signal: AbortSignal): Promise<LocalClaim[]> {
  const [volumes, catalog] = await Promise.all([
    request<{items: PersistentVolume[] | null}>(withQuery(apiPath(VOLUMES), {resourceVersion: 0}), {signal}),
    request<{items: ConfigMap[] | null}>(withQuery(CATALOG, {resourceVersion: 0}), {signal}),
  ]);
  const times = new Map((catalog.items ?? []).map(entry => [entry.metadata.name, newest(entry)]));
  return (volumes.items ?? []).flatMap(({metadata, spec, status}) =>
    metadata.annotations?.['pv.kubernetes.io/provisioned-by'] === 'local.keelson.dev' && status?.phase === 'Bound'
      && spec?.claimRef ? [{...spec.claimRef, lastBackup: times.get(`keelson-volume-${metadata.name}`) ?? ''}] : [])
    .sort((a, b) => a.lastBackup.localeCompare(b.lastBackup) || a.name.localeCompare(b.name));
}

function newest({data}: ConfigMap): string {
  try {
    const {copies} = JSON.parse(data?.record ?? '{}') as {copies?: {time: string}[]};
    return copies?.[0]?.time ?? '';
  } catch {
    return '';
  }
}
