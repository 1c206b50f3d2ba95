import type {KubeObject} from '../../api/types';
import {fromYaml, isMapping} from '../../editor/yaml';

export type Path = string[];

export const MANAGED_FIELDS = ['metadata', 'managedFields'];
export const RESOURCE_VERSION = ['metadata', 'resourceVersion'];
/** Fields that the server changes with every write. */
export const BOOKKEEPING = [MANAGED_FIELDS, RESOURCE_VERSION, ['metadata', 'generation']];
export const LAST_APPLIED = ['metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration'];
export const STATUS = ['status'];

export function fieldAt(value: unknown, path: Path): unknown {
  return path.reduce((outer, key) => isMapping(outer) && Object.hasOwn(outer, key) ? outer[key] : undefined, value);
}

/** A copy with the field set. Undefined removes the field, and also labels or annotations that it leaves empty. */
export function withField<T>(value: T, path: Path, field: unknown): T {
  const [key, ...rest] = path;
  if (key === undefined) {
    return field as T;
  }
  if (field === fieldAt(value, path)) {
    return value;
  }
  const inner = withField(fieldAt(value, [key]), rest, field);
  const copy: Record<string, unknown> = {...isMapping(value) ? value : {}, [key]: inner};
  if (inner === undefined || (['labels', 'annotations'].includes(key) && isSame(inner, {}))) {
    delete copy[key];
  }
  return copy as T;
}

/** A copy that has these fields as the source has them. */
export function withFieldsOf<T>(value: T, source: unknown, paths: Path[]): T {
  return paths.reduce((copy, path) => withField(copy, path, fieldAt(source, path)), value);
}

export function without<T>(value: T, paths: Path[]): T {
  return withFieldsOf(value, undefined, paths);
}

/** Deep equality. The order of keys does not matter. */
export function isSame(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((item, index) => isSame(item, other[index]));
  }
  if (isMapping(one) && isMapping(other)) {
    return Object.keys({...one, ...other}).every(key => isSame(fieldAt(one, [key]), fieldAt(other, [key])));
  }
  return one === other;
}

/** The objects of a YAML text, with the items of a List in its place. */
export function objectsOf(text: string): KubeObject[] {
  return placedObjectsOf(text).map(({object}) => object);
}

interface Placed<T> {
  object: T;
  /** Where it is in the text: "[0].items[2]" for the third item of the first document. */
  place: string;
}

export function placedObjectsOf(text: string): Placed<KubeObject>[] {
  return fromYaml(text).flatMap((each, index) => flattened(each, `[${index}]`)).map(({object, place}, index) => {
    if (!isMapping(object) || typeof object.apiVersion !== 'string' || typeof object.kind !== 'string'
      || !isMapping(object.metadata)) {
      throw new Error(`Document ${index + 1} is not an API object: it needs the fields apiVersion, kind and metadata.`);
    }
    return {object: object as unknown as KubeObject, place};
  });
}

/** The items of a list such as PodList have no type of their own. */
function flattened(object: unknown, place: string): Placed<unknown>[] {
  if (!isMapping(object) || !String(object.kind).endsWith('List') || !Array.isArray(object.items)) {
    return [{object, place}];
  }
  const type = {apiVersion: object.apiVersion, kind: String(object.kind).replace(/List$/, '') || undefined};
  return object.items.flatMap((item: unknown, index) =>
    flattened(isMapping(item) && !item.kind ? {...type, ...item} : item, `${place}.items[${index}]`));
}
