import {quantity} from '../../api/quantity';
import type {Column, Row} from './table';
import {isAge, parseDuration, timeOf} from './times';

/** A column as it is shown: one of the server's, or the namespace. */
export interface ShownColumn extends Column {
  textOf: (row: Row) => string;
  /** Its cells link to the row's object. */
  isLink?: boolean;
}

const NAMESPACE: ShownColumn = {name: 'Namespace', type: 'string', textOf: row => row.metadata.namespace ?? ''};

export function shownColumns(columns: Column[], {wide = false, namespace = false}): ShownColumn[] {
  const shown: ShownColumn[] = columns
    .map((column, index) => ({...column, textOf: (row: Row) => row.cells[index] ?? ''}))
    .filter(column => wide || !column.priority);
  // The names of events are in the wide table only.
  const link = shown.find(({name}) => name === 'Name') ?? shown.find(({name}) => name === 'Reason') ?? shown[0];
  if (link) {
    link.isLink = true;
  }
  return namespace ? shown.toSpliced(1, 0, NAMESPACE) : shown;
}

/** The width of each column in characters. It depends on all rows, so that it does not change while scrolling. */
export function widthsOf(columns: ShownColumn[], rows: Row[]): number[] {
  return columns.map(column => {
    const longest = isAge(column) ? 5 : rows.reduce((most, row) => Math.max(most, column.textOf(row).length), 0);
    return Math.max(column.name.length, Math.min(column.isLink ? 56 : 32, longest));
  });
}

/** `order` is the name of a column, with "-" before it for descending order. Ties are ordered by name. */
export function sorted(rows: Row[], columns: ShownColumn[], order: string): Row[] {
  const column = columns.find(({name}) => name === order.replace(/^-/, ''));
  const sign = order.startsWith('-') ? -1 : 1;
  return rows.map(row => ({row, value: column ? sortValue(column, row) : 0}))
    .sort((a, b) => sign * compare(a.value, b.value) || compare(a.row.key, b.row.key)).map(({row}) => row);
}

function sortValue(column: ShownColumn, row: Row): number | string {
  const text = column.textOf(row);
  if (isAge(column)) {
    return -(timeOf(column, text, row) ?? 0);
  }
  const number = column.name === 'Duration' ? parseDuration(text) : quantity(text.replace(/ \(.* ago\)$/, ''));
  // Padding puts web-2 before web-10, several times faster than Intl.Collator does.
  return number ?? text.toLowerCase().replace(/\d+/g, digits => digits.padStart(12, '0'));
}

function compare(a: number | string, b: number | string): number {
  if (typeof a !== typeof b) {
    return typeof a === 'number' ? -1 : 1;
  }
  return a < b ? -1 : a > b ? 1 : 0;
}
