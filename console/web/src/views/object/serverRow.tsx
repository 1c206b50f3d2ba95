import type {JSX} from 'preact';
import {request} from '../../api/http';
import {useLoad, useReload} from '../../api/load';
import {apiPath} from '../../api/paths';
import type {Kind, KubeObject} from '../../api/types';
import {Badge} from '../../ui/layout';
import {AS_TABLE, tableOf, type Column, type Row, type Table, type TableResponse} from '../list/table';
import {toneOfCell} from '../list/tones';

/** The object's row of the server's table. It is requested again whenever the object changes. */
export function useServerRow(kind: Kind, object: KubeObject | null | undefined): Table | undefined {
  const path = object && apiPath(kind, object.metadata.namespace, object.metadata.name);
  const {data, reload} = useLoad(async signal =>
    path ? tableOf(await request<TableResponse>(path, {signal, accept: AS_TABLE})) : undefined, [path]);
  useReload(object?.metadata.resourceVersion, reload);
  return data;
}

/** The cells of a row that tell its state. */
export function StatusBadges({columns, row}: {columns: Column[]; row?: Row}): JSX.Element {
  return <>{columns.map((column, index) => {
    const text = row?.cells[index] ?? '';
    const tone = row && toneOfCell(column, text, row);
    const needsName = /^([\d/]+|true|false)$/i.test(text);
    return tone && <Badge key={index} tone={tone}>{needsName ? `${column.name}: ${text}` : text}</Badge>;
  })}</>;
}
