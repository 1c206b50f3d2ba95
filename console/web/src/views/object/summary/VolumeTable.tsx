import type {ComponentChildren, JSX} from 'preact';
import {core} from '../../../api/paths';
import {Age} from '../../../ui/Age';
import {Badge, Card} from '../../../ui/layout';
import {Async} from '../../../ui/states';
import {toneOfState} from '../../list/tones';
import {nodeOf, transferOf, useLocalClaims, type Transfer} from '../../overview/volumes';
import type {PersistentVolume} from '../fields';
import type {ObjectTabProps} from '../props';
import {Link} from './Link';
import {useReadableList} from './readable';
import {Rows} from './Rows';
import {PHASES, claimLink} from './Storage';

interface Props {
  title: string;
  includes: (volume: PersistentVolume) => boolean;
  /** The node whose page this is. */
  node?: string;
}

/** Also those that are on their way to the node. */
export function NodeVolumes({object: {metadata: {name}}}: ObjectTabProps): JSX.Element {
  return <VolumeTable title="Local volumes" node={name}
    includes={volume => nodeOf(volume) === name || running(volume)?.target === name} />;
}

export function ClassVolumes({object}: ObjectTabProps): JSX.Element {
  return <VolumeTable title="Volumes" includes={({spec}) => spec?.storageClassName === object.metadata.name} />;
}

function VolumeTable({title, includes, node}: Props): JSX.Element | null {
  const volumes = useReadableList<PersistentVolume>(core('persistentvolumes'));
  const claims = useLocalClaims().data;

  function cells(volume: PersistentVolume): ComponentChildren[] {
    const {metadata: {name}, spec: {claimRef, capacity} = {}, status: {phase = 'Pending'} = {}} = volume;
    const [transfer, holder] = [running(volume), nodeOf(volume)];
    const claim = phase === 'Bound'
      && claims?.find(each => each.name === claimRef?.name && each.namespace === claimRef.namespace);
    return [
      <Link kind="PersistentVolume" name={name} />,
      transfer ? <Badge tone="info">{transfer.kind !== 'RESTORE' ? `Moving to ${transfer.target}` : 'Restoring'}</Badge>
        : <Badge tone={toneOfState(phase)}>{phase}</Badge>,
      claimLink(volume),
      holder && holder !== node && <Link kind="Node" name={holder} />,
      capacity?.['storage'],
      claim && (claim.lastBackup ? <Age time={claim.lastBackup} suffix=" ago" /> : 'None'),
    ];
  }

  return !volumes ? null : <Card title={title} flush>
    <Async of={volumes}>{all => <Rows items={all.filter(includes)} cells={cells}
      columns={['Volume', 'Status', 'Claim', 'Node', 'Size', 'Last backup']} />}
    </Async>
  </Card>;
}

function running(volume: PersistentVolume): Transfer | undefined {
  const transfer = transferOf(volume);
  return transfer && PHASES.has(transfer.phase) ? transfer : undefined;
}
