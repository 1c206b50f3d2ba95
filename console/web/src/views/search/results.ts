import {useMemo, useRef} from 'preact/hooks';
import {useAllowed} from '../../api/access';
import {useKinds} from '../../api/discovery';
import type {Kind} from '../../api/types';
import {useConfinement} from '../../app/confinement';
import {listLink} from '../../app/links';
import {useNamespace} from '../../app/location';
import {CLUSTER_PAGES, entryOf, isCustom} from '../../app/pages';
import {count} from '../../ui/format';
import {pluralOf} from '../list/names';
import {kindHit, namespaceHit, pageHit, parseQuery, ranked, type Hit} from './hits';
import {useObjects, type Listed} from './objects';

const MOST_KINDS = 150;
const MOST_OF_EACH_KIND = 500;
const MOST_OF_NAMED_KIND = 5000;
const MOST_SHOWN = 50;

interface Results {
  hits: Hit[];
  isLoading: boolean;
  /** A sentence for each reason why a match may be missing. */
  gaps: string[];
}

export function useResults(query: string): Results {
  const namespace = useNamespace();
  const pages = useAllowed(CLUSTER_PAGES, page => page.access?.(namespace)) ?? [];
  const namespaces = useConfinement(namespace)?.usable ?? [];
  const known = useKinds();
  const listable = useMemo(
    () => known.filter(kind => kind.verbs.includes('list')).sort((a, b) => order(a) - order(b)), [known]);
  const allowed = useAllowed(listable, kind => entryOf(kind).access?.(namespace));
  const kinds = allowed ?? [];
  // Metrics, which cannot be watched, and events only repeat the names of other objects.
  const stored = kinds.filter(kind => kind.verbs.includes('watch') && kind.resource !== 'events');
  const {words, named} = parseQuery(query, stored);

  const hasTyped = useRef(false);
  hasTyped.current ||= words.length > 0;
  const searched = hasTyped.current ? stored.slice(0, MOST_KINDS) : [];
  const ofAll = useObjects(searched, namespace, MOST_OF_EACH_KIND);
  const ofNamed = useObjects(named, namespace, MOST_OF_NAMED_KIND);
  const isNarrow = named.length > 0;
  const listed = isNarrow ? ofNamed : ofAll;

  const hits = useMemo(() => {
    const sidebar = pages.map(page => pageHit(page, namespace));
    const places = [...kinds.map(kind => kindHit(kind, namespace)), ...sidebar, ...namespaces.map(namespaceHit)];
    const objects = listed.flatMap(each => each.hits);
    return words.length === 0 ? sidebar : distinct(isNarrow
      ? [...ranked(objects, words.slice(1), namespace), ...ranked(places, words, namespace)]
      : ranked([...places, ...objects], words, namespace));
  }, [query, listed, pages.length, kinds.length, namespaces.length]);

  const gaps = [
    hits.length > MOST_SHOWN && `The best ${MOST_SHOWN} of ${count(hits.length, 'match', 'matches')} are shown.`,
    ...gapsOf(listed, isNarrow),
    !isNarrow && stored.length > MOST_KINDS
      && `Only ${MOST_KINDS} of ${stored.length} kinds were searched. Start with a kind to search it.`,
  ];
  return {
    hits: hits.slice(0, MOST_SHOWN),
    isLoading: !allowed || listed.length < (isNarrow ? named : searched).length,
    gaps: words.length > 0 ? gaps.filter(gap => gap !== false) : [],
  };
}

/** The kinds of the sidebar come first, then custom resources. */
function order(kind: Kind): number {
  const path = listLink(kind);
  const index = CLUSTER_PAGES.findIndex(page => page.path === path);
  return index < 0 ? CLUSTER_PAGES.length + Number(!isCustom(kind)) : index;
}

function distinct(hits: Hit[]): Hit[] {
  const seen = new Set<string>();
  return hits.filter(({href}) => !seen.has(href) && seen.add(href));
}

function gapsOf(listed: Listed[], isNarrow: boolean): (string | false)[] {
  const [cut, failed] = ['cut', 'failed'].map(outcome => {
    const names = listed.filter(each => each.outcome === outcome).map(each => pluralOf(each.kind));
    return names.slice(0, 3).join(', ') + (names.length > 3 ? ` and ${count(names.length - 3, 'other kind')}` : '');
  });
  const [limit, remedy] = isNarrow ? [MOST_OF_NAMED_KIND, 'Choose a namespace, or search their table.']
    : [MOST_OF_EACH_KIND, 'Start with a kind, as in "pod web", to search more.'];
  return [
    cut !== '' && `Of ${cut}, only the first ${count(limit, 'object')} were searched. ${remedy}`,
    failed !== '' && `Failed to list ${failed}. Open the search again to retry.`,
  ];
}
