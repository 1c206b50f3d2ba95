import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad, useReload} from '../../api/load';
import {here, navigate, useParameter} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Card} from '../../ui/layout';
import {Async, Notice} from '../../ui/states';
import {call, isCompacted, type StoreAccess} from './api';
import {Breadcrumbs} from './Breadcrumbs';
import {unescapeKey} from './bytes';
import {ChangeFeed} from './ChangeFeed';
import {keySource, useChanges} from './changes';
import {KeyDetails} from './KeyDetails';
import {EditKey} from './KeyDialogs';
import {KeyList, type KeyPage} from './KeyList';
import {contains, intersect, single, withPrefix} from './ranges';

/** The keys of the v3 API. */
export function KeysView({access}: {access: StoreAccess}): JSX.Element {
  const [typedPrefix] = useParameter('prefix');
  const [revision] = useParameter('revision');
  const [prefix, from, key] = [typedPrefix, useParameter('from')[0], useParameter('key')[0]].map(unescapeKey) as
    [string, string, string];
  const query = {prefix: btoa(prefix), from: btoa(from), revision: revision || '0'};
  const page = useLoad(signal => call<KeyPage>('read/keys', query, signal), [prefix, from, revision]);
  const watched = [withPrefix(prefix), ...key && !key.startsWith(prefix) ? [single(key)] : []];
  const changes = useChanges(
    revision ? undefined : keySource(watched.flatMap(range => intersect(access.readable, range))));
  useReload(changes.generation, page.reload);
  const [isCreating, setCreating] = useState(false);

  return <>
    <div class="row store-tools">
      <input class="grow mono" type="search" aria-label="Key prefix" placeholder="Search by prefix" value={typedPrefix}
        spellcheck={false} autocapitalize="off"
        onInput={event => navigate(here({prefix: event.currentTarget.value, from: ''}), {replace: true})} />
      <RevisionInput page={page.data} />
      {!revision && access.writable.length > 0
        && <button class="primary" onClick={() => setCreating(true)}><Icon name="plus" />New key</button>}
    </div>
    {revision && <RevisionNotice revision={revision} error={page.error} />}
    {!isCompacted(page.error) && <div class={key ? 'store-panes selected' : 'store-panes'}>
      <Card flush>
        <Breadcrumbs path={typedPrefix} root="All keys" href={path => here({prefix: path, from: ''})} />
        <Async of={page}>{found => <KeyList page={found} prefix={prefix} selected={key} isFirst={!from} />}</Async>
      </Card>
      <div class="stack">
        {key && <KeyDetails key={`${revision} ${key}`} name={key} revision={revision} generation={changes.generation}
          writable={!revision && contains(access.writable, key)} />}
        {!revision && <ChangeFeed changes={changes} position="Revision" />}
      </div>
    </div>}
    {isCreating && <EditKey prefix={typedPrefix} onClose={() => setCreating(false)} />}
  </>;
}

function RevisionInput({page}: {page: KeyPage | undefined}): JSX.Element {
  const [revision, setRevision] = useParameter('revision');
  const [typed, setTyped] = useState<string>();
  return <label class="row muted">Revision
    <input class="store-revision number" inputMode="numeric" value={typed ?? revision}
      placeholder={page ? `newest: ${page.revision}` : 'newest'}
      title={page && `Revisions from ${page.oldestRevision} to ${page.revision} are kept`}
      onInput={event => setTyped(event.currentTarget.value)}
      onChange={event => {
        setRevision(event.currentTarget.value.replace(/\D/g, '').replace(/^0+/, ''));
        setTyped(undefined);
      }} />
  </label>;
}

function RevisionNotice({revision, error}: {revision: string; error: Error | undefined}): JSX.Element {
  const newest = <a href={here({revision: ''})}>Show the newest revision</a>;
  if (!isCompacted(error)) {
    return <Notice tone="info">This is the store at revision {revision}, which cannot be changed. {newest}</Notice>;
  }
  const oldest = /\d+$/.exec(error?.message ?? '')?.[0];
  return <Notice tone="warn" title={`Revision ${revision} has been compacted`}>
    The oldest revision that the store still has is <a href={here({revision: oldest})}>{oldest}</a>. {newest}
  </Notice>;
}
