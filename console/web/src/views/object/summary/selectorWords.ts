import {pairs, type Requirement, type Selector} from '../fields';

/** "all pods", or "pods with app=web and without the label canary". */
export function selected(plural: string, {matchLabels, matchExpressions = []}: Selector = {}): string {
  const terms = [...pairs(matchLabels).map(pair => `with ${pair}`), ...matchExpressions.map(term)];
  return terms.length === 0 ? `all ${plural}` : `${plural} ${terms.join(' and ')}`;
}

/** NotIn also selects objects that lack the label, so it reads "without". */
function term({key, operator, values = []}: Requirement): string {
  const label = values.length === 1 ? `${key}=${values[0]}`
    : `${key} set to ${values.map(value => value || '""').join(' or ')}`;
  const words: Record<string, string> = {
    In: `with ${label}`, NotIn: `without ${label}`,
    Exists: `with the label ${key}`, DoesNotExist: `without the label ${key}`,
    Gt: `with ${key} above ${values[0]}`, Lt: `with ${key} below ${values[0]}`,
  };
  return words[operator] ?? `with ${key} ${operator} ${values.join()}`;
}
