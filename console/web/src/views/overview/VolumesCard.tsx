import type {JSX} from 'preact';
import {core} from '../../api/paths';
import {objectLink} from '../../app/links';
import {Age} from '../../ui/Age';
import {Badge, Card} from '../../ui/layout';
import {useLocalClaims} from './volumes';

const CLAIMS = core('persistentvolumeclaims');

export function VolumesCard({namespace}: {namespace: string}): JSX.Element | null {
  const claims = (useLocalClaims().data ?? []).filter(claim => !namespace || claim.namespace === namespace);
  const saved = claims.filter(claim => claim.lastBackup).length;
  return claims.length === 0 ? null : <Card title="Volume backups" flush
    actions={<Badge tone={saved === claims.length ? 'good' : 'neutral'}>{saved} of {claims.length}</Badge>}>
    <ul class="overview-list volume-backups">
      {claims.map(claim => <li key={`${claim.namespace}/${claim.name}`}>
        <a class="truncate" href={objectLink(CLAIMS, claim.namespace, claim.name)}>
          {namespace ? '' : `${claim.namespace}/`}{claim.name}
        </a>
        {claim.lastBackup ? <Age time={claim.lastBackup} suffix=" ago" /> : <Badge tone="warn">No backup</Badge>}
      </li>)}
    </ul>
  </Card>;
}
