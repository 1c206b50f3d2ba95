import type {Metadata} from '../../api/types';
import type {Page} from '../../api/watch';

/** Asks the server for the columns that kubectl get shows. */
export const AS_TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io';

export interface Column {
  name: string;
  type: string;
  format?: string;
  description?: string;
  /** Above 0 for the columns of a wide table. */
  priority?: number;
}

export interface TableResponse extends Page {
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

export function rowsOf(response: TableResponse, columns: Column[]): Row[] {
  const desiredAt = columns.findIndex(({name}) => name === 'Desired');
  const received = Date.now();
  return (response.rows ?? []).map(({cells: values, object}) => {
    // These two fields are most of the memory of a large table.
    const {managedFields, annotations, ...metadata} = object.metadata;
    const cells = values.map(value => typeof value === 'object' ? value ? JSON.stringify(value) : '' : String(value));
    const labels = Object.entries(metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`);
    const text = [metadata.namespace, ...cells, ...labels].join(' ').toLowerCase();
    return {key: `${metadata.namespace ?? ''}/${metadata.name}`, metadata, cells, received, text,
      desired: cells[desiredAt]};
  });
}

export function tableOf(response: TableResponse): Table {
  const columns = response.columnDefinitions ?? [];
  return {columns, rows: rowsOf(response, columns)};
}

/** The rows that contain every word of the search, and none of the words that start with "!". */
export function matching(rows: Row[], search: string): Row[] {
  const words = search.toLowerCase().split(/\s+/).filter(word => word && word !== '!');
  return words.length === 0 ? rows : rows.filter(({text}) =>
    words.every(word => word.startsWith('!') ? !text.includes(word.slice(1)) : text.includes(word)));
}
