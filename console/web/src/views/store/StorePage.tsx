import './store.css';
import type {ComponentType, JSX} from 'preact';
import {can} from '../../api/access';
import {useLoad} from '../../api/load';
import {useSession} from '../../api/session';
import {Page, Tabs} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {loadAccess, ROUTES, type StoreAccess} from './api';
import {KeysView} from './KeysView';
import {LeasesView} from './LeasesView';
import {MembersView} from './MembersView';
import {describe} from './ranges';
import {V2View} from './V2View';
import {WatchersView} from './WatchersView';

interface Section {
  id: string;
  label: string;
  View: ComponentType<{access: StoreAccess}>;
  isShown?: (access: StoreAccess, isCluster: boolean) => boolean;
}

const SECTIONS: Section[] = [
  {id: '', label: 'Keys', View: KeysView},
  {id: 'v2', label: 'v2 keys', View: V2View, isShown: access => access.v2},
  {id: 'leases', label: 'Leases', View: LeasesView},
  {id: 'watchers', label: 'Watchers', View: WatchersView, isShown: access => access.root},
  // A cluster's overview shows its members.
  {id: 'members', label: 'Members', View: MembersView, isShown: (_, isCluster) => !isCluster},
];

/** Also notices that the session has ended while only a watch is open. */
const ACCESS_PERIOD = 30_000;

export default function StorePage({segments: [id = '']}: {segments: string[]}): JSX.Element {
  const isCluster = useSession().mode === 'cluster';
  const loaded = useLoad(
    async signal => loadAccess(!isCluster || await can({verb: 'post', path: `${ROUTES}write/txn`}), signal),
    [isCluster], ACCESS_PERIOD);
  return <Page title="Store" subtitle={loaded.data && limits(loaded.data)}><Async of={loaded}>{access => {
    const sections = SECTIONS.filter(({isShown}) => isShown?.(access, isCluster) ?? true);
    const View = sections.find(section => section.id === id)?.View;
    return <>
      <Tabs current={id}
        tabs={sections.map(each => ({...each, href: each.id ? `/ui/store/${each.id}` : '/ui/store'}))} />
      {View ? <View access={access} /> : <Empty title="This page does not exist, or you may not see it" />}
    </>;
  }}</Async></Page>;
}

function limits({root, writes, readable}: StoreAccess): string | undefined {
  if (root) {
    return writes ? undefined : 'You may read the store, but not change it.';
  }
  return readable.length ? `You may read ${readable.map(describe).join(', ')}` : 'You may not read any v3 keys.';
}
