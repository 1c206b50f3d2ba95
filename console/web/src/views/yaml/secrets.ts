import type {KubeObject} from '../../api/types';
import {isMapping} from '../../editor/yaml';
import {LAST_APPLIED, fieldAt, withField} from './fields';

export function isSecret(object: KubeObject | undefined): boolean {
  return object?.apiVersion === 'v1' && object.kind === 'Secret';
}

/** A Secret without its values. Those that differ from the values of an `earlier` version say so. */
export function masked(secret: KubeObject, earlier?: KubeObject): KubeObject {
  const keys = ['data', 'stringData'].flatMap(field => {
    const values = fieldAt(secret, [field]);
    return isMapping(values) ? Object.keys(values).map(key => [field, key]) : [];
  });
  // The annotation of kubectl apply repeats the values.
  return [...keys, LAST_APPLIED].reduce((copy, path) => {
    const [value, old] = [fieldAt(secret, path), fieldAt(earlier, path)];
    const mask = old === undefined || old === value ? '(hidden)' : '(hidden, changed)';
    return value === undefined ? copy : withField(copy, path, mask);
  }, secret);
}
