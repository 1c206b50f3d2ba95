import type {ComponentChildren, JSX} from 'preact';
import {core} from '../../../api/paths';
import type {Metadata} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {Badge, Card, Facts} from '../../../ui/layout';
import {Async, Notice} from '../../../ui/states';
import {Copies} from '../../overview/Copies';
import {copiesOf} from '../../overview/replicas';
import {isLocal, nodeOf, transferOf, useBackups, type Transfer} from '../../overview/volumes';
import type {Claim, PersistentVolume} from '../fields';
import type {ObjectTabProps} from '../props';
import {Link} from './Link';
import {useReadableObject} from './readable';
import {Rows} from './Rows';
import {selected} from './selectorWords';
import {RECLAIMING} from './StorageClass';
import {Users} from './UsedBy';
import {VolumeUsage} from './VolumeUsage';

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
    ['Used', volumeName && <VolumeUsage of={metadata} />],
  ]} />;
}

export function VolumeStorage({object}: ObjectTabProps): JSX.Element {
  const volume = object as PersistentVolume;
  // A new claim may have the name that a released volume remembers.
  return <Storage volume={volume} claim={volume.status?.phase === 'Bound' ? volume.spec?.claimRef : undefined}
    storageClass={volume.spec?.storageClassName}
    facts={[['Claim', claimLink(volume) ?? 'None'], ['Used', <VolumeUsage of={volume.metadata} />]]} />;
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
  const copies = volume ? copiesOf(volume) : [];
  return <>
    {transfer && <TransferNotice {...transfer} />}
    <Card title="Storage">
      <Facts entries={[
        ...facts,
        ['Class', storageClass ? <Link group="storage.k8s.io" kind="StorageClass" name={storageClass} /> : 'None'],
        ['Reclaim policy', RECLAIMING[policy]],
        ['Node', node ? <Link kind="Node" name={node} /> : nodeAffinity?.required?.nodeSelectorTerms
          ?.filter(term => term.matchExpressions).map(term => selected('nodes', term)).join(', or ')],
        ['Copies', copies.length > 0 && <Copies copies={copies} />],
        ['Path', copies.length === 0 && (local ?? hostPath)?.path],
        ['NFS export', nfs && `${nfs.server}:${nfs.path}`],
        ['CSI driver', csi?.driver],
        ['Volume handle', csi?.volumeHandle],
      ]} />
    </Card>
    {claim && <Users kind="PersistentVolumeClaim" target={claim} />}
    {volume && isLocal(volume) && <Backups volume={volume.metadata.name} />}
  </>;
}

function TransferNotice({kind, phase, source, target, message}: Transfer): JSX.Element | null {
  const what = kind === 'RESTORE' ? `restore on ${target}` : `move from ${source} to ${target}`;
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
