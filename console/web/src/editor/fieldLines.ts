import {LineCounter, isMap, isNode, isSeq} from 'yaml';
import {documentsOf} from './yaml';

/**
 * The lines of fields in a valid text. A field is written as in the API's errors, after the index of its document:
 * "[0].spec.containers[1].image". A missing field has the line of its nearest parent.
 */
export function linesOf(text: string, fields: string[]): number[] {
  const counter = new LineCounter();
  const documents = documentsOf(text, counter).filter(each => each.toJS() !== null).map(each => each.contents);
  return fields.map(field => counter.linePos(offsetOf(documents, `${field.replace(/\[(.*?)]/g, '.$1')}.`) ?? 0).line);
}

/** The path starts and ends with a dot. Keys may contain dots too, so the longest one that fits is taken. */
function offsetOf(node: unknown, path: string): number | undefined {
  const [child] = childrenOf(node).filter(({name}) => path.startsWith(`.${name}.`))
    .sort((a, b) => b.name.length - a.name.length);
  return child && (offsetOf(child.value, path.slice(child.name.length + 1))
    ?? (isNode(child.start) ? child.start.range?.[0] : undefined));
}

function childrenOf(node: unknown): {name: string; start: unknown; value: unknown}[] {
  if (isMap(node)) {
    return node.items.map(({key, value}) => ({name: String(key), start: key, value}));
  }
  const items: unknown[] = isSeq(node) ? node.items : Array.isArray(node) ? node : [];
  return items.map((value, index) => ({name: String(index), start: value, value}));
}
