import './list.css';
import type {JSX} from 'preact';
import {useLayoutEffect, useMemo, useRef, useState} from 'preact/hooks';
import type {Resource} from '../../api/types';
import {objectLink} from '../../app/links';
import {useNamespace} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Cell} from './Cell';
import {shownColumns, sorted, widthsOf, type ShownColumn} from './columns';
import {matching, type Row, type Table} from './table';
import {useVisibleRows} from './visibleRows';

interface Props {
  of: Resource;
  label: string;
  table: Table;
  search?: string;
  wide?: boolean;
  showsNamespace?: boolean;
  /** The name of a column, with "-" before it for descending order. */
  order: string;
  onOrder: (order: string) => void;
}

/** A sortable table that renders only the rows in view. The arrow keys move between its rows. */
export function RowTable({of, label, table, search = '', wide, showsNamespace, order, onOrder}: Props): JSX.Element {
  const columns = useMemo(
    () => shownColumns(table.columns, {wide, namespace: showsNamespace}), [table.columns, wide, showsNamespace]);
  const widths = useMemo(() => widthsOf(columns, table.rows), [columns, table.rows]);
  const all = useMemo(() => sorted(table.rows, columns, order), [table.rows, columns, order]);
  const rows = useMemo(() => matching(all, search), [all, search]);
  const scroller = useRef<HTMLDivElement>(null);
  const {first, end, height, reveal} = useVisibleRows(scroller, rows.length);
  const [focused, setFocused] = useState<{index: number}>();
  const namespace = useNamespace();
  useLayoutEffect(() => reveal(0), [search, order]);
  useLayoutEffect(() => scroller.current
    ?.querySelector<HTMLElement>(`tr[data-index="${focused?.index}"] a.object`)?.focus(), [focused]);

  function move(event: KeyboardEvent): void {
    const from = Number((event.target as Element).closest('tr')?.dataset['index'] ?? -1);
    const page = Math.max(1, Math.floor((scroller.current?.clientHeight ?? 0) / height) - 1);
    const steps: Record<string, number> = {
      ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: page, PageUp: -page, End: Infinity, Home: -Infinity,
    };
    const step = steps[event.key];
    if (step && !(event.altKey || event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      const index = Math.max(0, Math.min(rows.length - 1, from + step));
      reveal(index);
      setFocused({index});
    }
  }

  return <div class="row-table" ref={scroller} onKeyDown={move}>
    <div style={{paddingBottom: `${(rows.length - end) * height}px`}}>
      <table aria-label={label} aria-rowcount={rows.length + 1}
        style={{minWidth: `calc(${widths.map(cssWidth).join(' + ')})`}}>
        <thead><tr aria-rowindex={1} style={{height: `${height}px`}}>{columns.map((column, index) =>
          <Heading key={index} column={column} width={widths[index] ?? 0} order={order} onOrder={onOrder} />)}
        </tr></thead>
        <tbody>
          {first > 0 && <tr aria-hidden="true" style={{height: `${first * height}px`}} />}
          {rows.slice(first, end).map((row, index) =>
            <tr key={row.key} data-index={first + index} aria-rowindex={first + index + 2}
              style={{height: `${height}px`}}>
              <Cells row={row} columns={columns}
                href={objectLink(of, row.metadata.namespace ?? namespace, row.metadata.name)} />
            </tr>)}
        </tbody>
      </table>
    </div>
  </div>;
}

function cssWidth(characters: number): string {
  return `calc(${characters}ch + 2rem)`;
}

function Heading(props: Pick<Props, 'order' | 'onOrder'> & {column: ShownColumn; width: number}): JSX.Element {
  const {column: {name, description}, width, order, onOrder} = props;
  const direction = order === name ? 'ascending' : order === `-${name}` ? 'descending' : undefined;
  // A message takes the space that the other columns leave.
  return <th scope="col" aria-sort={direction} style={{width: name === 'Message' ? 'auto' : cssWidth(width)}}>
    <button title={description || undefined} onClick={() => onOrder(order === name ? `-${name}` : name)}>
      {name}{direction && <Icon name="down" size={12} />}
    </button>
  </th>;
}

function Cells({row, columns, href}: {row: Row; columns: ShownColumn[]; href: string}): JSX.Element {
  // Scrolling renders only the rows that come into view.
  return useMemo(() => <>{columns.map((column, index) => {
    const text = column.textOf(row);
    return <td key={index} title={text.length > 30 ? text : undefined}>{column.isLink
      ? <a class="object" href={href}>{text || row.metadata.name}</a>
      : <Cell column={column} text={text} row={row} />}</td>;
  })}</>, [row, columns, href]);
}
