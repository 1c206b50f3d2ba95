import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad, useReload} from '../../api/load';
import {here, useParameter} from '../../app/location';
import {count, duration} from '../../ui/format';
import {Icon} from '../../ui/Icon';
import {Card, Facts} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import type {StoreAccess} from './api';
import {Breadcrumbs} from './Breadcrumbs';
import {fromText} from './bytes';
import {ChangeFeed} from './ChangeFeed';
import {useChanges} from './changes';
import {getNode, nodeSource, type V2Node} from './v2';
import {DeleteNode, EditNode} from './V2Dialogs';
import {Value} from './Value';

const ROWS_MAX = 500;

/** The tree of the v2 API. */
export function V2View({access: {writes}}: {access: StoreAccess}): JSX.Element {
  const directory = useParameter('directory')[0].replace(/\/+$/, '');
  const [key] = useParameter('key');
  const listing = useLoad(signal => getNode(directory, signal), [directory]);
  const changes = useChanges(nodeSource(directory));
  useReload(changes.generation, listing.reload);
  const [dialog, setDialog] = useState<JSX.Element>();
  const close = (): void => setDialog(undefined);
  const node = listing.data?.node;

  return <>
    {writes && <div class="row store-tools">
      {node?.key && <button class="danger" onClick={() => setDialog(<DeleteNode old={node} onClose={close} />)}>
        Delete directory
      </button>}
      <button class="primary" onClick={() => setDialog(<EditNode directory={directory} onClose={close} />)}>
        <Icon name="plus" />New key
      </button>
    </div>}
    <div class={key ? 'store-panes selected' : 'store-panes'}>
      <Card flush>
        <Breadcrumbs path={directory.slice(1)} root="Root" href={directoryLink} />
        <Async of={listing}>{({node: {nodes = []}, isPartial}) =>
          <Children nodes={nodes} isPartial={isPartial} selected={key} />}
        </Async>
      </Card>
      <div class="stack">
        {key && <NodeDetails key={key} name={key} generation={changes.generation} actions={old => writes && <>
          <button onClick={() => setDialog(<EditNode old={old} onClose={close} />)}>Edit</button>
          <button class="danger" onClick={() => setDialog(<DeleteNode old={old} onClose={close} />)}>Delete</button>
        </>} />}
        <ChangeFeed changes={changes} position="Index" />
      </div>
    </div>
    {dialog}
  </>;
}

function Children({nodes, isPartial, selected}: {nodes: V2Node[]; isPartial: boolean; selected: string}): JSX.Element {
  const start = Math.max(0, Number(useParameter('start')[0]) || 0);
  if (nodes.length === 0) {
    return <Empty title="This directory is empty" />;
  }
  return <>
    <table>
      <thead><tr><th>Name</th><th>TTL</th><th>Index</th></tr></thead>
      <tbody>{nodes.slice(start, start + ROWS_MAX).map(({key = '', dir, ttl, modifiedIndex}) =>
        <tr key={key} class={key === selected ? 'store-selected' : ''}>
          <td class="store-key">
            <a href={here(dir ? {directory: key, key: '', start: ''} : {key})} class={dir ? 'store-folder' : ''}
              aria-current={key === selected}>
              {key.slice(key.lastIndexOf('/') + 1)}{dir && <>/<Icon name="right" /></>}
            </a>
          </td>
          <td class="number muted">{ttl !== undefined && duration(ttl * 1000)}</td>
          <td class="number muted">{modifiedIndex}</td>
        </tr>)}
      </tbody>
    </table>
    {(isPartial || start > 0 || nodes.length > ROWS_MAX) && <footer class="row store-pages">
      {isPartial && <span class="grow muted">Only {count(nodes.length, 'entry', 'entries')} were loaded.</span>}
      {start > 0 && <a class="button" href={here({start: ''})}>First page</a>}
      {start + ROWS_MAX < nodes.length && <a class="button" href={here({start: start + ROWS_MAX})}>Next page</a>}
    </footer>}
  </>;
}

interface DetailsProps {
  name: string;
  generation: number;
  actions: (node: V2Node) => JSX.Element | false;
}

function NodeDetails({name, generation, actions}: DetailsProps): JSX.Element {
  const loaded = useLoad(async signal => (await getNode(name, signal)).node, [name]);
  useReload(generation, loaded.reload);
  return <Card title="Key" actions={loaded.data && actions(loaded.data)}><div class="stack">
    <strong class="store-key">{name}</strong>
    <Async of={loaded}>{({value = '', createdIndex, modifiedIndex, expiration}) => <>
      <Facts entries={[
        ['Changed at index', modifiedIndex], ['Created at index', createdIndex],
        ['Expires', expiration && new Date(expiration).toLocaleString()],
      ]} />
      <Value value={fromText(value)} />
    </>}</Async>
  </div></Card>;
}

function directoryLink(path: string): string {
  return here({directory: path && `/${path}`, key: '', start: ''});
}
