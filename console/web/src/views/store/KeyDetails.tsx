import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad, useReload} from '../../api/load';
import {withQuery} from '../../api/paths';
import {here, useParameter} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Card, Facts, Tabs} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {getKey, leaseName, type KeyValue} from './api';
import {escapeKey, type Bytes} from './bytes';
import {DeleteKey, EditKey} from './KeyDialogs';
import {KeyHistory} from './KeyHistory';
import {Value} from './Value';

interface Props {
  name: Bytes;
  /** Empty for the newest. */
  revision: string;
  generation: number;
  writable: boolean;
}

export function KeyDetails({name, revision, generation, writable}: Props): JSX.Element {
  const loaded = useLoad(signal => getKey(name, revision, signal), [name, revision]);
  useReload(generation, loaded.reload);
  // A dialog keeps the version that the user saw, so that it cannot overwrite a later one.
  const [dialog, setDialog] = useState<{Dialog: typeof DeleteKey; old: KeyValue}>();
  const old = loaded.data;
  const actions = <>
    {old && writable && <>
      <button onClick={() => setDialog({Dialog: EditKey, old})}>Edit</button>
      <button class="danger" onClick={() => setDialog({Dialog: DeleteKey, old})}>Delete</button>
    </>}
    <a class="button" href={here({key: '', view: '', compare: ''})} aria-label="Close"><Icon name="close" /></a>
  </>;
  return <Card title="Key" actions={actions}><div class="stack">
    <strong class="store-key">{escapeKey(name)}</strong>
    <Async of={loaded}>{found => found ? <Version found={found} />
      : <Empty title={revision ? `This key did not exist at revision ${revision}` : 'This key does not exist'} />}
    </Async>
    {dialog && <dialog.Dialog old={dialog.old} onClose={() => {
      setDialog(undefined);
      loaded.reload();
    }} />}
  </div></Card>;
}

function Version({found}: {found: KeyValue}): JSX.Element {
  const [view] = useParameter('view');
  const {lease} = found;
  return <>
    <Facts entries={[
      ['Changed at revision', found.modRevision],
      ['Created at revision', found.createRevision],
      ['Version', found.version],
      ['Lease', lease && <a class="mono" href={withQuery('/ui/store/leases', {lease})}>{leaseName(lease)}</a>],
    ]} />
    <Tabs current={view} tabs={[
      {id: '', label: 'Value', href: here({view: ''})},
      {id: 'revisions', label: 'Revisions', href: here({view: 'revisions'})},
    ]} />
    {view === 'revisions' ? <KeyHistory current={found} /> : <Value value={found.value} />}
  </>;
}
