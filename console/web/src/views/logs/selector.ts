import type {KubeObject} from '../../api/types';
import type {Selector} from '../object/fields';

/** The label selector of a workload's pods, as the API takes it in a query; "" for any other object. */
export function podSelector({spec}: KubeObject): string {
  const {selector, template} = (spec ?? {}) as {selector?: Selector; template?: unknown};
  return template && selector && typeof selector === 'object' ? selectorQuery(selector) : '';
}

export function selectorQuery(selector: Selector): string {
  // The selector of a ReplicationController is a plain map.
  const labels = selector.matchLabels ?? (selector.matchExpressions ? {} : selector);
  const expressions = Array.isArray(selector.matchExpressions) ? selector.matchExpressions : [];
  return [
    ...Object.entries(labels).map(([key, value]) => `${key}=${value}`),
    ...expressions.map(({key, operator, values}) => operator === 'Exists' ? key
      : operator === 'DoesNotExist' ? `!${key}` : `${key} ${operator === 'In' ? 'in' : 'notin'} (${values})`),
  ].join(',');
}
