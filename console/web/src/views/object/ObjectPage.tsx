import type {JSX} from 'preact';
import {useAllowed} from '../../api/access';
import {useLiveObject} from '../../api/live';
import type {Kind} from '../../api/types';
import {objectLink} from '../../app/links';
import {useNamespace, useParameter} from '../../app/location';
import {Page, Tabs} from '../../ui/layout';
import {Async} from '../../ui/states';
import {TABS, type ObjectTabProps} from './tabs';

export default function ObjectPage({kind, name}: {kind: Kind; name: string}): JSX.Element {
  const chosen = useNamespace();
  const namespace = kind.namespaced ? chosen : undefined;
  return <Page title={name} subtitle={kind.kind}>
    <Async of={useLiveObject(kind, namespace, name)}>{object =>
      <ObjectTabs kind={kind} object={object ?? {metadata: {name, namespace}}} isDeleted={!object} />}</Async>
  </Page>;
}

function ObjectTabs({isDeleted, ...props}: ObjectTabProps & {isDeleted: boolean}): JSX.Element {
  const {name, namespace} = props.object.metadata;
  const [wanted] = useParameter('tab');
  const applicable = TABS.filter(tab => isDeleted ? tab.showsDeleted : tab.appliesTo?.(props) ?? true);
  const tabs = useAllowed(applicable, tab => tab.access?.(props)) ?? [];
  const current = tabs.find(tab => tab.id === wanted) ?? tabs[0];
  return <>
    <Tabs current={current?.id ?? ''}
      tabs={tabs.map(tab => ({...tab, href: objectLink(props.kind, namespace, name, {tab: tab.id})}))} />
    {current && <current.View {...props} />}
  </>;
}
