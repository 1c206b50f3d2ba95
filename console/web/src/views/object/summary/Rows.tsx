import type {ComponentChildren, JSX} from 'preact';
import {useState} from 'preact/hooks';

interface Props<T> {
  columns: string[];
  items: T[];
  cells: (item: T) => ComponentChildren[];
  /** What to say if there are no items. */
  absence?: string;
}

const PAGE = 50;

/** A table in a flush card, without its empty columns. On a phone, rows wrap and the column "Status" comes first. */
export function Rows<T>({columns, items, cells, absence = 'None'}: Props<T>): JSX.Element {
  const [shown, setShown] = useState(PAGE);
  const rows = items.slice(0, shown).map(cells);
  const filled = [...columns.entries()].filter(([index]) => rows.some(row => row[index]));
  return items.length === 0 ? <p class="remark">{absence}</p> : <>
    <div class="scroll"><table class="notes rows">
      <thead><tr>{filled.map(([, name]) => <th key={name} scope="col">{name}</th>)}</tr></thead>
      <tbody>{rows.map((row, key) => <tr key={key}>{filled.map(([index, name]) =>
        <td key={name} data-label={name} class={name === 'Status' ? 'status' : undefined}>
          {row[index] ? <div>{row[index]}</div> : null}
        </td>)}
      </tr>)}</tbody>
    </table></div>
    {items.length > shown && <p class="remark row">
      {shown} of {items.length} <button onClick={() => setShown(shown + PAGE)}>Show more</button>
    </p>}
  </>;
}
