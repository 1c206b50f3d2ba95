import type {ComponentChildren, JSX} from 'preact';
import {core} from '../../../api/paths';
import {quantity} from '../../../api/quantity';
import type {Metadata} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {bytes} from '../../../ui/format';
import {Badge, Card, Facts} from '../../../ui/layout';
import {Meter} from '../../../ui/Meter';
import {Async, Notice} from '../../../ui/states';
import {isLocal, nodeOf, transferOf, useBackups, type Transfer} from '../../overview/volumes';
import type {Claim, PersistentVolume, Pod} from '../fields';
import type {ObjectTabProps} from '../props';
import {Link} from './Link';
import {useReadableObject} from './readable';
import {Rows} from './Rows';
import {selected} from './selectorWords';
import {RECLAIMING} from './StorageClass';
import {Users, useUsers} from './UsedBy';
import {useLocalUsage, useMountedUsage} from './volumeUsage';

interface Props {
  /** Absent while the claim is not bound, and if the user may not read volumes. */
  volume?: PersistentVolume;
  claim?: Metadata;
  storageClass?: string;
  facts: [string, ComponentChildren][];
}

/** What happens in each phase of a running transfer. */
export const PHASES = new Map([
  ['COPYING', 'The data is being copied.'],
  ['STOPPING', 'Its pods are stopped while the copy is completed.'],
  ['COMMITTED', 'The new copy is complete, and is being put in place.'],
  ['RELEASING', 'Its pods are starting with the new copy.'],
  ['ABORTING', 'This is being undone.'],
]);

export function ClaimStorage({object}: ObjectTabProps): JSX.Element {
  const {metadata, spec: {volumeName, storageClassName, resources} = {}} = object as Claim;
  const volume = useReadableObject<PersistentVolume>(core('persistentvolumes'), undefined, volumeName) ?? undefined;
  // A pending claim may name the volume of another.
  const owner = volume?.spec?.claimRef;
  const isOwn = owner?.name === metadata.name && owner.namespace === metadata.namespace;
  return <Storage volume={isOwn ? volume : undefined} claim={metadata} storageClass={storageClassName} facts={[
    ['Volume', volumeName ? <Link kind="PersistentVolume" name={volumeName} /> : 'None yet'],
    ['Requested', resources?.requests?.['storage']],
  ]} />;
}

export function VolumeStorage({object}: ObjectTabProps): JSX.Element {
  const volume = object as PersistentVolume;
  // A new claim may have the name that a released volume remembers.
  return <Storage volume={volume} claim={volume.status?.phase === 'Bound' ? volume.spec?.claimRef : undefined}
    storageClass={volume.spec?.storageClassName} facts={[['Claim', claimLink(volume) ?? 'None']]} />;
}

export function claimLink({spec: {claimRef} = {}, status}: PersistentVolume): ComponentChildren {
  const text = `${claimRef?.namespace}/${claimRef?.name}`;
  return claimRef && (['Released', 'Failed'].includes(status?.phase ?? '') ? `${text} (deleted)`
    : <Link {...claimRef} kind="PersistentVolumeClaim" text={text} />);
}

function Storage({volume, claim, storageClass, facts}: Props): JSX.Element {
  const {persistentVolumeReclaimPolicy: policy = '', nodeAffinity, local, hostPath, nfs, csi} = volume?.spec ?? {};
  const node = volume && nodeOf(volume);
  const transfer = volume && transferOf(volume);
  const found = useUsers('PersistentVolumeClaim', claim);
  const pod = found.data?.flatMap(({users}) => users).map(({object}) => object as Pod)
    .find(({status}) => status?.phase === 'Running');
  const used = useLocalUsage(node).get(volume?.metadata.name ?? '');
  const {usedBytes, capacityBytes} = useMountedUsage(volume && !node ? pod?.spec?.nodeName : undefined, claim);
  return <>
    {transfer && <TransferNotice {...transfer} />}
    <Card title="Storage">
      <Facts entries={[
        ...facts,
        ['Used', volume && used !== undefined ? <LocalUsage volume={volume} used={used} />
          : usedBytes !== undefined && <Fill used={usedBytes} size={capacityBytes} />],
        ['Class', storageClass ? <Link group="storage.k8s.io" kind="StorageClass" name={storageClass} /> : 'None'],
        ['Reclaim policy', RECLAIMING[policy]],
        ['Node', node ? <Link kind="Node" name={node} /> : nodeAffinity?.required?.nodeSelectorTerms
          ?.filter(term => term.matchExpressions).map(term => selected('nodes', term)).join(', or ')],
        ['Path', (local ?? hostPath)?.path],
        ['NFS export', nfs && `${nfs.server}:${nfs.path}`],
        ['CSI driver', csi?.driver],
        ['Volume handle', csi?.volumeHandle],
      ]} />
    </Card>
    {claim && <Users found={found} />}
    {volume && isLocal(volume) && <Backups volume={volume.metadata.name} />}
  </>;
}

/** A volume whose size is not enforced is not full at that size, so it gets no bar. */
export function LocalUsage({volume: {metadata, spec}, used}: {volume: PersistentVolume; used: number}): JSX.Element {
  return metadata.annotations?.['keelson.dev/enforced-size'] === 'true'
    ? <Fill used={used} size={quantity(spec?.capacity?.['storage'])} />
    : <>{bytes(used)} <span class="muted">(size not enforced)</span></>;
}

function Fill({used, size}: {used: number; size?: number}): JSX.Element {
  return <Meter label="Used storage" value={used} max={size}>{bytes(used)}{size ? ` of ${bytes(size)}` : ''}</Meter>;
}

function TransferNotice({kind, phase, source, target, message}: Transfer): JSX.Element | null {
  const what = kind === 'MOVE' ? `move from ${source} to ${target}` : `restore on ${target}`;
  if (phase === 'FAILED') {
    return <Notice tone="warn" title={`The last ${what} was undone`}>{message}</Notice>;
  }
  return !PHASES.has(phase) ? null : <Notice tone={phase === 'ABORTING' ? 'warn' : 'info'}
    title={`A ${what} is running`}>{PHASES.get(phase)}<div class="muted">{message}</div></Notice>;
}

function Backups({volume}: {volume: string}): JSX.Element | null {
  const backups = useBackups(volume);
  return !backups.data && !backups.error ? null : <Card title="Backups" flush>
    <Async of={backups}>{(all = []) => <Rows columns={['Saved', 'Snapshot', 'Stored in']} items={all}
      absence="This volume has no backup. A server backs up the claims that its setting backup-volumes selects."
      cells={({time, snapshot, base, pinned}) => [
        <><Age time={time} suffix=" ago" /> {pinned && <Badge>Named backup</Badge>}</>,
        snapshot && <code>{String(snapshot).slice(0, 8)}</code>,
        base,
      ]} />}
    </Async>
  </Card>;
}
