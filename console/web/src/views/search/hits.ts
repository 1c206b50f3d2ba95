import {withQuery} from '../../api/paths';
import type {Kind} from '../../api/types';
import {objectLink} from '../../app/links';
import {entryOf, type Entry} from '../../app/pages';

/** Something that the search can open. */
export interface Hit {
  href: string;
  label: string;
  detail: string;
  /** "Page", "Kind", or the kind of an object. */
  type: string;
  /** What it is called, in lower case. */
  names: string[];
  namespace?: string;
}

/** The names that kubectl accepts for a kind. */
function namesOf({kind, resource, shortNames}: Kind): string[] {
  return [resource, kind.toLowerCase(), ...shortNames];
}

export function pageHit({label, path}: Entry, namespace: string): Hit {
  return {href: withQuery(path, {namespace}), label, detail: '', type: 'Page', names: [label.toLowerCase()]};
}

export function kindHit(kind: Kind, namespace: string): Hit {
  const detail = [kind.shortNames.join(', '), kind.group].filter(Boolean).join(' · ');
  return {...pageHit(entryOf(kind), namespace), detail, type: 'Kind', names: namesOf(kind)};
}

/** A namespace leads to its overview. */
export function namespaceHit(name: string): Hit {
  return {href: withQuery('/ui/', {namespace: name}), label: name, detail: '', type: 'Namespace', names: [name]};
}

export function objectHit(kind: Kind, {name, namespace}: {name: string; namespace?: string}, chosen: string): Hit {
  return kind.group === '' && kind.resource === 'namespaces' ? namespaceHit(name) : {
    href: objectLink(kind, namespace ?? chosen, name), label: name, detail: namespace ?? '', type: kind.kind,
    names: [name.toLowerCase()], namespace,
  };
}

/** The words of a query, and the kinds that its first word names if more follows, as in "deploy web" or "po/". */
export function parseQuery(query: string, kinds: Kind[]): {words: string[]; named: Kind[]} {
  const [first = '', ...rest] = query.trimStart().toLowerCase().split(/[\s/]+/);
  const named = rest.length > 0 ? kinds.filter(kind => namesOf(kind).includes(first)) : [];
  return {words: [first, ...rest].filter(Boolean), named};
}

/**
 * The hits that match every word: whole names first, then beginnings, parts and namespaces. Among equals, objects of
 * other namespaces than the chosen one come last.
 */
export function ranked(hits: Hit[], words: string[], chosen: string): Hit[] {
  const start = ({namespace}: Hit): number => namespace && namespace !== chosen ? 0.5 : 0;
  return hits.map(hit => ({hit, rank: words.reduce((sum, word) => sum + distance(hit, word), start(hit))}))
    .filter(({rank}) => rank < Infinity).sort((a, b) => a.rank - b.rank).map(({hit}) => hit);
}

function distance({names, namespace}: Hit, word: string): number {
  const index = [
    names.includes(word), names.some(name => name.startsWith(word)), names.some(name => name.includes(word)),
    namespace === word,
  ].indexOf(true);
  return index < 0 ? Infinity : index;
}
