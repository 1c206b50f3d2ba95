import {serverNow} from '../../api/clock';
import type {KubeObject, Metadata} from '../../api/types';
import type {Page} from '../../api/watch';

/** Asks the server for the columns that kubectl get shows. */
export const AS_TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io, application/json';

export interface Column {
  name: string;
  type: string;
  format?: string;
  description?: string;
  /** Above 0 for the columns of a wide table. */
  priority?: number;
}

/** An aggregated API without tables responds with a plain list, or a plain object. */
export interface TableResponse extends Page {
  items?: KubeObject[] | null;
  columnDefinitions?: Column[] | null;
  rows?: {cells: unknown[]; object: {metadata: Metadata}}[] | null;
}

export interface Row {
  /** Unique among the objects of a kind. */
  key: string;
  metadata: Metadata;
  cells: string[];
  /** The cell of the column "Desired", with which "Ready" is compared. */
  desired?: string;
  /** When the row arrived, in milliseconds. The ages in its cells are relative to this time. */
  received: number;
  /** What a search looks in: namespace, cells and labels, in lower case. */
  text: string;
}

export interface Table {
  columns: Column[];
  rows: Row[];
}

const PLAIN_COLUMNS: Column[] = [{name: 'Name', type: 'string'}, {name: 'Age', type: 'date'}];

/** The response itself, or a table of names and ages if it is not a table. */
export function asTable(response: TableResponse): TableResponse {
  const objects = 'name' in response.metadata ? [response as KubeObject] : response.items;
  return objects === undefined ? response : {
    metadata: response.metadata, columnDefinitions: PLAIN_COLUMNS,
    rows: objects?.map(object => ({cells: [object.metadata.name, object.metadata.creationTimestamp ?? ''], object})),
  };
}

export function rowsOf(response: TableResponse, columns: Column[]): Row[] {
  const desiredAt = columns.findIndex(({name}) => name === 'Desired');
  const received = serverNow();
  return (response.rows ?? []).map(({cells: values, object}) => {
    // These two fields are most of the memory of a large table.
    const {managedFields, annotations, ...metadata} = object.metadata;
    const cells = values.map(value => typeof value === 'object' ? value ? JSON.stringify(value) : '' : String(value));
    const labels = Object.entries(metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`);
    const text = [metadata.namespace, ...cells, ...labels].join(' ').toLowerCase();
    const key = `${metadata.namespace ?? ''}/${metadata.name}`;
    return {key, metadata, cells, received, text, desired: cells[desiredAt]};
  });
}

export function tableOf(response: TableResponse): Table {
  const table = asTable(response);
  const columns = table.columnDefinitions ?? [];
  return {columns, rows: rowsOf(table, columns)};
}

/** The rows that contain every word of the search, and none of the words that start with "!". */
export function matching(rows: Row[], search: string): Row[] {
  const words = search.toLowerCase().split(/\s+/).filter(word => word && word !== '!');
  return words.length === 0 ? rows : rows.filter(({text}) =>
    words.every(word => word.startsWith('!') ? !text.includes(word.slice(1)) : text.includes(word)));
}
