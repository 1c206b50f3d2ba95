import {useEffect, useState} from 'preact/hooks';
import type {Selection} from '../../api/live';
import type {Loaded} from '../../api/load';
import {apiPath, withQuery} from '../../api/paths';
import type {Resource} from '../../api/types';
import {follow} from '../../api/watch';
import {AS_TABLE, asTable, rowsOf, type Column, type Row, type Table, type TableResponse} from './table';

export interface LiveTable extends Table {
  /** False while further pages are being loaded. */
  complete: boolean;
}

/** A busy table is sorted and rendered at most this often, in milliseconds. */
const RENDER_PERIOD = 250;

/** The server's table of a resource, kept current by a watch. Without a resource, nothing is requested. */
export function useLiveTable(of: Resource | undefined, selection: Selection = {}): Loaded<LiveTable> {
  const {namespace, ...selectors} = selection;
  const path = of && withQuery(apiPath(of, namespace), selectors);
  const [state, setState] = useState<Loaded<LiveTable> & {path?: string}>({});
  useEffect(() => {
    const abort = new AbortController();
    if (path) {
      void followTable(path, abort.signal, next => setState({...next, path}));
    }
    return () => abort.abort();
  }, [path]);
  return state.path === path ? state : {};
}

function followTable(path: string, signal: AbortSignal, report: (state: Loaded<LiveTable>) => void): Promise<void> {
  const rows = new Map<string, Row>();
  let columns: Column[] = [];
  let data: LiveTable | undefined;
  let error: Error | undefined;
  let isChanged = false;
  let timer: number | undefined;

  function receive(response: TableResponse, isDeleted = false): void {
    // A watch may send the columns with its first event only.
    if (response.columnDefinitions?.length && JSON.stringify(response.columnDefinitions) !== JSON.stringify(columns)) {
      columns = response.columnDefinitions;
    }
    rowsOf(response, columns).forEach(row => isDeleted ? rows.delete(row.key) : rows.set(row.key, row));
    isChanged = true;
  }

  function publish(complete: boolean): void {
    clearTimeout(timer);
    timer = undefined;
    isChanged = false;
    data = {columns, rows: [...rows.values()], complete};
    if (!signal.aborted) {
      report({data, error});
    }
  }

  return follow<TableResponse, TableResponse>(path, {
    page(page, isFirst) {
      if (isFirst) {
        clearTimeout(timer);
        timer = undefined;
        rows.clear();
      }
      receive(asTable(page));
    },
    event: (type, response) => receive(asTable(response), type === 'DELETED'),
    flush(complete) {
      isChanged ||= error !== undefined;
      error = undefined;
      if (!data?.complete) {
        publish(complete);
      } else if (complete && isChanged) { // While the list is loaded again, the old rows stay.
        timer ??= setTimeout(() => publish(true), RENDER_PERIOD);
      }
    },
    fail(cause) {
      error = cause;
      report({data, error});
    },
  }, signal, AS_TABLE);
}
