import './kinds.css';
import type {JSX} from 'preact';
import {useAllowed} from '../../api/access';
import {discover, useKinds} from '../../api/discovery';
import {useLoad} from '../../api/load';
import type {Kind} from '../../api/types';
import {CORE, listLink} from '../../app/links';
import {useNamespace, useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Card, Page} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {pluralOf} from '../list/names';
import {SearchBox} from '../list/SearchBox';

export default function KindsPage(): JSX.Element {
  const namespace = useNamespace();
  const [search] = useParameter('search');
  const {error} = useLoad(discover, []);
  const allowed = useAllowed(useKinds().filter(kind => kind.verbs.includes('list')),
    kind => ({verb: 'list', ...kind, namespace: kind.namespaced ? namespace : ''}));

  return <Page title="All kinds" subtitle={allowed && `${count(allowed.length, 'kind')} that you may list`}>
    <div class="row"><SearchBox placeholder="Search kinds, groups and short names" /></div>
    <Async of={{data: allowed?.filter(kind => matches(kind, search)), error}}>{kinds => kinds.length === 0
      ? <Empty title={search ? 'No kinds match' : 'You may not list anything in this namespace'} />
      : <div class="kinds">{[...new Set(kinds.map(kind => kind.group))].map(group =>
        <Card key={group} title={group || CORE}>
          <ul>{kinds.filter(kind => kind.group === group).sort((a, b) => a.kind.localeCompare(b.kind)).map(kind =>
            <li key={kind.resource}>
              <a class="object truncate" href={listLink(kind, namespace)}>{pluralOf(kind)}</a>
              <span class="muted small">{kind.shortNames.join(', ')}</span>
            </li>)}
          </ul>
        </Card>)}
      </div>}
    </Async>
  </Page>;
}

function matches({kind, resource, group, shortNames}: Kind, search: string): boolean {
  const text = [kind, resource, group || CORE, ...shortNames].join(' ').toLowerCase();
  return search.toLowerCase().split(/\s+/).every(word => text.includes(word));
}
