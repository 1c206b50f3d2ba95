import type {JSX} from 'preact';
import {here} from '../../app/location';
import {bytes} from '../../ui/format';
import {Icon} from '../../ui/Icon';
import {Empty} from '../../ui/states';
import {escapeKey, type Bytes} from './bytes';

/** One page of the keys with a prefix. Keys are in base64. */
export interface KeyPage {
  revision: string;
  oldestRevision: string;
  entries: {key: string; folder?: boolean; size?: number; modRevision?: string}[];
  next?: string;
}

interface Props {
  page: KeyPage;
  prefix: Bytes;
  selected: Bytes;
  isFirst: boolean;
}

export function KeyList({page: {entries, next}, prefix, selected, isFirst}: Props): JSX.Element {
  const folderLength = prefix.lastIndexOf('/') + 1;
  return <>
    {entries.length === 0 && <Empty title={prefix ? 'No keys with this prefix' : 'No keys'} />}
    {entries.length > 0 && <table>
      <thead><tr><th>Name</th><th>Size</th><th>Revision</th></tr></thead>
      <tbody>{entries.map(({key: encoded, folder, size, modRevision}) => {
        const key = atob(encoded);
        const isSelected = !folder && key === selected;
        const href = here(folder ? {prefix: escapeKey(key), from: ''} : {key: escapeKey(key), compare: ''});
        return <tr key={encoded} class={isSelected ? 'store-selected' : ''}>
          <td class="store-key"><a href={href} class={folder ? 'store-folder' : ''} aria-current={isSelected}>
            {escapeKey(key.slice(folderLength) || key)}{folder && <Icon name="right" />}
          </a></td>
          <td class="number muted">{size !== undefined && bytes(size)}</td>
          <td class="number muted">{modRevision}</td>
        </tr>;
      })}</tbody>
    </table>}
    {(next || !isFirst) && <footer class="row store-pages">
      {!isFirst && <a class="button" href={here({from: ''})}>First page</a>}
      {next && <a class="button" href={here({from: escapeKey(atob(next))})}>Next page</a>}
    </footer>}
  </>;
}
