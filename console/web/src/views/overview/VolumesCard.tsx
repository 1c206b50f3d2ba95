import type {JSX} from 'preact';
import {core} from '../../api/paths';
import {objectLink} from '../../app/links';
import {Age} from '../../ui/Age';
import {Badge, Card} from '../../ui/layout';
import {Copies} from './Copies';
import {useLocalClaims, type LocalClaim, type Transfer} from './volumes';

const CLAIMS = core('persistentvolumeclaims');

export function VolumesCard({namespace}: {namespace: string}): JSX.Element | null {
  const claims = (useLocalClaims().data ?? []).filter(claim => !namespace || claim.namespace === namespace);
  const saved = claims.filter(claim => claim.lastBackup).length;
  return claims.length === 0 ? null : <Card title="Local volumes" flush
    actions={<Badge tone={saved === claims.length ? 'good' : 'neutral'}>{saved} of {claims.length} backed up</Badge>}>
    <ul class="overview-list overview-rows">
      {claims.map(claim => <ClaimRow key={`${claim.namespace}/${claim.name}`} claim={claim} qualified={!namespace} />)}
    </ul>
  </Card>;
}

function ClaimRow({claim, qualified}: {claim: LocalClaim; qualified: boolean}): JSX.Element {
  const {namespace, name, size, node, lastBackup, transfer, copies} = claim;
  return <li>
    <span>
      <a href={objectLink(CLAIMS, namespace, name)}>{qualified && `${namespace}/`}{name}</a>{' '}
      <span class="muted small">{size}{node && ` on ${node}`}</span>
    </span>
    {lastBackup ? <span class="muted small">backup <Age time={lastBackup} suffix=" ago" /></span>
      : <Badge tone="warn">No backup</Badge>}
    {copies.length > 0 && <div class="muted small"><Copies copies={copies} /></div>}
    {transfer?.phase && transfer.phase !== 'DONE' && <Progress transfer={transfer} />}
  </li>;
}

function Progress({transfer: {kind, phase, target, message}}: {transfer: Transfer}): JSX.Element {
  const hasFailed = phase === 'FAILED' || phase === 'ABORTING';
  return <p class="muted small">
    <Badge tone={hasFailed ? 'bad' : 'info'}>
      {kind === 'RESTORE' ? 'Restore' : 'Move'} to {target} {hasFailed ? 'failed' : 'in progress'}
    </Badge> {message}
  </p>;
}
