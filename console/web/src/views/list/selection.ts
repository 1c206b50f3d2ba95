import {useMemo, useState} from 'preact/hooks';
import type {KubeObject} from '../../api/types';
import type {Row} from './table';

export interface RowSelection {
  /** Never includes a row that a filter hides, or the successor of a deleted object. */
  rows: Row[];
  has: (row: Row) => boolean;
  add: (rows: Row[]) => void;
  drop: (objects: KubeObject[]) => void;
  clear: () => void;
}

/** `shown`: the rows that pass the filters. */
export function useSelection(shown: Row[]): RowSelection {
  const [ids, setIds] = useState(new Set<string>());
  const has = (row: Row): boolean => ids.has(identity(row));
  const rows = useMemo(() => ids.size > 0 ? shown.filter(has) : [], [shown, ids]);
  return {
    rows, has,
    add: added => setIds(new Set([...rows, ...added].map(identity))),
    drop(objects) {
      const dropped = new Set(objects.map(identity));
      setIds(last => new Set([...last].filter(id => !dropped.has(id))));
    },
    clear: () => setIds(new Set()),
  };
}

/** The objects of an aggregated API may have no UID. */
function identity({metadata: {uid, namespace, name}}: KubeObject): string {
  return uid ?? `${namespace}/${name}`;
}
