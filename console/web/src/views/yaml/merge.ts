import {isMapping} from '../../editor/yaml';
import {fieldAt, isSame} from './fields';

/** A field that both sides have changed, to different values. Undefined means removed. */
export interface Conflict {
  field: string;
  mine: unknown;
  theirs: unknown;
}

/** Combines two changes of the same base. Where they conflict, the result has my value. */
export function merge<T>(base: T, mine: T, theirs: T): {merged: T; conflicts: Conflict[]} {
  const conflicts: Conflict[] = [];
  return {merged: mergeField('', [base, mine, theirs], conflicts) as T, conflicts};
}

function mergeField(field: string, sides: unknown[], conflicts: Conflict[]): unknown {
  const [base, mine, theirs] = sides;
  if (isSame(base, mine)) {
    return theirs;
  }
  if (isSame(base, theirs) || isSame(mine, theirs)) {
    return mine;
  }
  // A missing map counts as empty: both sides may add the first label.
  if (sides.every(side => side === undefined || isMapping(side))) {
    return Object.fromEntries(Object.keys({...theirs ?? {}, ...mine ?? {}}).map(key =>
      [key, mergeField(field ? `${field}.${key}` : key, sides.map(side => fieldAt(side, [key])), conflicts)],
    ).filter(([, value]) => value !== undefined));
  }
  // Items are only matched if both sides have kept their names and order, as for the containers of a pod.
  const names = namesOf(base);
  if (names && sides.every(side => isSame(namesOf(side), names))) {
    return names.map((name, index) =>
      mergeField(`${field}[${name}]`, sides.map(side => (side as unknown[])[index]), conflicts));
  }
  conflicts.push({field, mine, theirs});
  return mine;
}

function namesOf(list: unknown): string[] | undefined {
  const names = Array.isArray(list) ? list.map(item => fieldAt(item, ['name'])) : undefined;
  return names?.every(name => typeof name === 'string') && new Set(names).size === names.length ? names : undefined;
}
