import type {ComponentType, JSX} from 'preact';
import {useEffect} from 'preact/hooks';
import {discover, kindOfResource, useKinds} from '../api/discovery';
import {useLoad} from '../api/load';
import {useSession} from '../api/session';
import type {Kind} from '../api/types';
import {lazy} from '../ui/lazy';
import {Empty, Loading} from '../ui/states';
import {CORE} from './links';
import {navigate, useLocation} from './location';

/** The pages below /ui/, by the first segment of their path. A page gets the other segments. */
const PAGES: Record<string, ComponentType<{segments: string[]}>> = {
  '': lazy(() => import('../views/overview/OverviewPage')),
  'create': lazy(() => import('../views/yaml/CreatePage')),
  'history': lazy(() => import('../views/history/ChangesPage')),
  'r': ResourcePage,
  'kinds': lazy(() => import('../views/kinds/KindsPage')),
  'store': lazy(() => import('../views/store/StorePage')),
};

const ListPage = lazy<{kind: Kind}>(() => import('../views/list/ListPage'));
const ObjectPage = lazy<{kind: Kind; name: string}>(() => import('../views/object/ObjectPage'));

export function Routes(): JSX.Element {
  const [first = '', ...segments] = useLocation().pathname.split('/').slice(2).filter(Boolean).map(decode);
  const isOutsideStore = useSession().mode === 'store' && first !== 'store';
  useEffect(() => {
    if (isOutsideStore) {
      navigate('/ui/store', {replace: true});
    }
  }, [isOutsideStore]);
  const Page = Object.hasOwn(PAGES, first) ? PAGES[first] : undefined;
  if (isOutsideStore) {
    return <Loading />;
  }
  return Page ? <Page segments={segments} /> : <Empty title="No such page"><a href="/ui/">Overview</a></Empty>;
}

function ResourcePage({segments: [group = '', resource = '', name]}: {segments: string[]}): JSX.Element {
  useKinds();
  const kind = kindOfResource(group === CORE ? '' : group, resource);
  // The link may be to a custom resource that is newer than this page.
  const rediscovered = useLoad(async signal => kind ?? await discover(signal), [group, resource]);
  if (!kind) {
    return rediscovered.data
      ? <Empty title={`The cluster has no resource ${resource} in the group ${group}`}>
        <a href="/ui/kinds">See all kinds</a></Empty>
      : <Loading />;
  }
  const key = `${group}/${resource}/${name}`;
  return name ? <ObjectPage key={key} kind={kind} name={name} /> : <ListPage key={key} kind={kind} />;
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
