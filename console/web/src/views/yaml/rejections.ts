import {ApiError} from '../../api/http';
import type {KubeObject} from '../../api/types';
import {linesOf} from '../../editor/fieldLines';
import {InvalidYaml, isMapping} from '../../editor/yaml';
import {MANAGED_FIELDS, fieldAt, isSame, placedObjectsOf, without} from './fields';

interface Cause {
  field?: string;
  message?: string;
}

export function causesOf(error: Error): Cause[] {
  const causes = error instanceof ApiError && fieldAt(error.body, ['details', 'causes']);
  return Array.isArray(causes) ? causes as Cause[] : [];
}

/**
 * The lines that errors are about; `errors` has an entry for each object of the text. The server may reject a whole
 * spec for one field, so the changes since `base` within a rejected field take its place.
 */
export function rejectedLines(text: string, errors: (Error | undefined)[], base?: KubeObject): number[] {
  if (errors[0] instanceof InvalidYaml) {
    return [errors[0].line];
  }
  const rejected = errors.map(error => error instanceof ApiError ? fieldsOf(error) : []);
  if (rejected.flat().length === 0) {
    return [];
  }
  return linesOf(text, placedObjectsOf(text).flatMap(({object, place}, index) => {
    const changed = base ? changedFields(without(base, [MANAGED_FIELDS]), object, place) : [];
    return (rejected[index] ?? []).map(field => `${place}.${field}`).flatMap(field => {
      const within = changed.filter(each => each.startsWith(`${field}.`) || each.startsWith(`${field}[`));
      return within.length > 0 ? within : [field];
    });
  }));
}

/** An object that cannot be decoded is rejected without causes, and only the message names the fields. */
function fieldsOf(error: ApiError): string[] {
  const named = error.message.matchAll(/unknown field "([^"]+)"|Go struct field \w*\.(\S+)/g);
  return [...causesOf(error).map(cause => cause.field), ...[...named].map(match => match[1] ?? match[2])]
    .flatMap(field => field || []);
}

function changedFields(before: unknown, after: unknown, field: string): string[] {
  if (isMapping(before) && isMapping(after)) {
    return Object.keys({...before, ...after})
      .flatMap(key => changedFields(fieldAt(before, [key]), fieldAt(after, [key]), `${field}.${key}`));
  }
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) {
    return after.flatMap((item, index) => changedFields(before[index], item, `${field}[${index}]`));
  }
  return isSame(before, after) ? [] : [field];
}
