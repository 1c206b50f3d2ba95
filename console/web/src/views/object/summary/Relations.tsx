import type {JSX} from 'preact';
import {kindOf} from '../../../api/discovery';
import {objectLink} from '../../../app/links';
import {Age} from '../../../ui/Age';
import {Badge, Card} from '../../../ui/layout';
import {Async} from '../../../ui/states';
import type {Row} from '../../list/table';
import type {ObjectTabProps} from '../props';
import {StatusBadges} from '../serverRow';
import {mainOwner, useCandidates, useOwners, type Candidates, type Owner} from './relatives';

/** The children of each owner, by its UID. */
type ByOwner = Map<string, {table: Candidates; row: Row}[]>;

const SHOWN_CHILDREN = 20;
/** Owner references can form a cycle. */
const CHILD_LEVELS = 3;

/** The tree from the topmost owner down to the object's descendants. */
export function Relations({kind, object}: ObjectTabProps): JSX.Element | null {
  const {name, namespace, uid = '', ownerReferences = []} = object.metadata;
  const owners = useOwners(object);
  const {tables, error} = useCandidates(kind, object);
  const byOwner = index(tables);
  if (owners.length === 0 && !byOwner.has(uid) && !error) {
    return null;
  }
  const self = <ul class="tree"><li>
    <div class="row"><span class="muted">{kind.kind}</span><strong>{name}</strong></div>
    <Children uid={uid} byOwner={byOwner} level={1} />
  </li></ul>;
  const others = ownerReferences.filter(reference => reference !== mainOwner(object.metadata));
  const tree = owners.reduceRight((below, owner) => <ul class="tree">
    {below === self && others.map(reference => <li><OwnerLine reference={reference} namespace={namespace} /></li>)}
    <li><OwnerLine {...owner} namespace={namespace} />{below}</li>
  </ul>, self);
  return <Card title="Owners and children"><Async of={{data: tree, error}}>{shown => shown}</Async></Card>;
}

function index(tables: Candidates[]): ByOwner {
  const byOwner: ByOwner = new Map();
  for (const table of tables) {
    for (const row of table.rows) {
      for (const {uid} of row.metadata.ownerReferences ?? []) {
        const children = byOwner.get(uid) ?? [];
        children.push({table, row});
        byOwner.set(uid, children);
      }
    }
  }
  return byOwner;
}

function OwnerLine({reference, isMissing, namespace}: Owner & {namespace?: string}): JSX.Element {
  const kind = kindOf(reference);
  return <div class="row">
    <span class="muted">{reference.kind}</span>
    {kind ? <a href={objectLink(kind, namespace, reference.name)}>{reference.name}</a> : reference.name}
    {isMissing && <Badge tone="warn">Deleted</Badge>}
  </div>;
}

function Children({uid, byOwner, level}: {uid: string; byOwner: ByOwner; level: number}): JSX.Element | null {
  const created = ({row}: {row: Row}): number => Date.parse(row.metadata.creationTimestamp ?? '');
  const children = byOwner.get(uid)?.toSorted((a, b) => created(b) - created(a));
  return !children || level > CHILD_LEVELS ? null : <ul class="tree">
    {children.slice(0, SHOWN_CHILDREN).map(({table: {kind, columns}, row}) => <li key={row.metadata.uid}>
      <div class="row">
        <span class="muted">{kind.kind}</span>
        <a href={objectLink(kind, row.metadata.namespace, row.metadata.name)}>{row.metadata.name}</a>
        <StatusBadges columns={columns} row={row} />
        <span class="muted small"><Age time={row.metadata.creationTimestamp} /></span>
      </div>
      <Children uid={row.metadata.uid ?? ''} byOwner={byOwner} level={level + 1} />
    </li>)}
    {children.length > SHOWN_CHILDREN && <li class="muted">and {children.length - SHOWN_CHILDREN} older ones</li>}
  </ul>;
}
