import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import type {Kind} from '../../api/types';
import {Icon} from '../../ui/Icon';
import {BulkDialog} from '../object/actions/BulkDialog';
import {DELETE, type Operation} from '../object/actions/operations';
import type {RowSelection} from './selection';
import type {Row} from './table';

interface Props {
  kind: Kind;
  operations: Operation[];
  selection: RowSelection;
}

/** The confirmation reads and names every object. */
const MOST = 500;

export function SelectionBar({kind, operations, selection: {rows, drop, clear}}: Props): JSX.Element {
  // The dialog keeps the rows that were selected when it opened.
  const [open, setOpen] = useState<{operation: Operation; objects: Row[]}>();
  return <>
    {rows.length > 0 && <div class="selection-bar row" role="group" aria-label="Selection">
      <strong class="number" role="status">{rows.length.toLocaleString('en')} selected</strong>
      {rows.length > MOST ? <span>An action takes at most {MOST}. Narrow the search.</span>
        : operations.map(operation =>
          <button key={operation.verb} class={operation === DELETE ? 'danger' : ''} aria-haspopup="dialog"
            onClick={() => setOpen({operation, objects: rows})}>{operation.verb}</button>)}
      <button class="quiet" aria-label="Clear the selection" onClick={clear}><Icon name="close" /></button>
    </div>}
    {open && <BulkDialog kind={kind} {...open} onDone={drop} onClose={() => setOpen(undefined)} />}
  </>;
}
