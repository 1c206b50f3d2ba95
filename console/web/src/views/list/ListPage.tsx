import type {JSX} from 'preact';
import {useLayoutEffect, useMemo, useState} from 'preact/hooks';
import {useCan} from '../../api/access';
import {ApiError} from '../../api/http';
import {withQuery} from '../../api/paths';
import type {Kind} from '../../api/types';
import {here, useNamespace, useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Icon} from '../../ui/Icon';
import {Card, Page} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {useLiveTable} from './liveTable';
import {apiVersionOf, pluralOf} from './names';
import {ObjectTable} from './ObjectTable';
import {SearchBox} from './SearchBox';
import {matching} from './table';

export default function ListPage({kind}: {kind: Kind}): JSX.Element {
  const chosen = useNamespace();
  const namespace = kind.namespaced ? chosen : '';
  const [search] = useParameter('search');
  const [labelSelector] = useParameter('labels');
  const [wide, setWide] = useParameter('wide');
  const live = useLiveTable(kind, {namespace, labelSelector});
  const {columns = [], rows, complete} = live.data ?? {};
  const matches = useMemo(() => matching(rows ?? [], search).length, [rows, search]);
  const isCreatable = kind.verbs.includes('create') && kind.kind !== 'Event';
  const mayCreate = useCan(isCreatable ? {verb: 'create', ...kind, namespace} : undefined);
  const title = pluralOf(kind);
  const total = rows && `${search ? `${matches.toLocaleString('en')} of ` : ''}${count(rows.length, 'object')}`;
  const create = withQuery('/ui/create', {namespace: chosen, group: kind.group, resource: kind.resource});

  return <Page title={title}
    subtitle={<>{apiVersionOf(kind)}{total && <> · <span class="number">{total}</span></>}
      {complete === false && ', loading more…'}</>}
    actions={mayCreate && <a class="button primary" href={create}><Icon name="plus" />Create</a>}>
    <div class="row">
      <SearchBox placeholder="Search names, columns and labels" />
      <LabelSelector />
      {columns.some(column => column.priority) && <label class="row">
        <input type="checkbox" checked={!!wide} onChange={event => setWide(event.currentTarget.checked ? '1' : '')} />
        All columns
      </label>}
    </div>
    {labelSelector && live.error instanceof ApiError && live.error.status === 400 && <p class="muted">
      The label selector is not valid. Write it like <code>app=web,tier in (front,back),!canary</code>.
    </p>}
    <Async of={live}>{table => <Card flush>
      <ObjectTable kind={kind} table={table} scope={{namespace, labelSelector}} search={search} wide={!!wide}>
        {search || labelSelector
          ? <Empty title={`No ${title} match`}><a href={here({search: '', labels: ''})}>Clear the search</a></Empty>
          : <Empty title={`No ${title}`}>{namespace && `The namespace ${namespace} has none.`}</Empty>}
      </ObjectTable>
    </Card>}</Async>
  </Page>;
}

/** The server evaluates the selector, so it is sent only when the user has finished typing. */
function LabelSelector(): JSX.Element {
  const [selector, setSelector] = useParameter('labels');
  const [draft, setDraft] = useState(selector);
  // A plain effect runs after the field is shown, and would erase what has been typed by then.
  useLayoutEffect(() => setDraft(selector), [selector]);
  return <input class="label-selector" aria-label="Label selector" placeholder="Label selector: app=web"
    spellcheck={false} autocapitalize="off" value={draft} onInput={event => setDraft(event.currentTarget.value)}
    onChange={event => setSelector(event.currentTarget.value.trim())} />;
}
