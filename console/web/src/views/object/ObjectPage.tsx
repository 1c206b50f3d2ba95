import type {JSX} from 'preact';
import {useRef} from 'preact/hooks';
import {useAllowed} from '../../api/access';
import {useLiveObject} from '../../api/live';
import {apiPath} from '../../api/paths';
import type {Kind} from '../../api/types';
import {listLink, objectLink} from '../../app/links';
import {useNamespace, useParameter} from '../../app/location';
import {Page, Tabs} from '../../ui/layout';
import {Async, Boundary, Empty} from '../../ui/states';
import {pluralOf} from '../list/names';
import {useDraft} from '../yaml/draft';
import {Absence} from './Absence';
import {Actions} from './actions/Actions';
import type {ObjectTabProps} from './props';
import {StatusBadges, useServerRow} from './serverRow';
import {TABS} from './tabs';

export default function ObjectPage({kind, name}: {kind: Kind; name: string}): JSX.Element {
  const namespace = useNamespace();
  if (kind.namespaced && !namespace) {
    return <Empty title={`This link does not name the namespace of the ${kind.kind}`}>
      <a href={listLink(kind, '', {search: name})}>Search all namespaces for {name}</a>
    </Empty>;
  }
  return <LivePage key={namespace} kind={kind} name={name} namespace={kind.namespaced ? namespace : undefined} />;
}

function LivePage({kind, name, namespace}: {kind: Kind; name: string; namespace?: string}): JSX.Element {
  const live = useLiveObject(kind, namespace, name);
  const table = useServerRow(kind, live.data);
  const subtitle = <div class="row">
    <span><a href={listLink(kind, useNamespace())}>{pluralOf(kind)}</a>{namespace && ` in ${namespace}`}</span>
    {table && <StatusBadges columns={table.columns} row={table.rows[0]} />}
  </div>;
  return <Page title={name} subtitle={subtitle} actions={live.data && <Actions kind={kind} object={live.data} />}>
    <Async of={live}>{object => <>
      {!object && <Absence kind={kind} name={name} namespace={namespace} />}
      <ObjectTabs kind={kind} object={object ?? {metadata: {name, namespace}}} isDeleted={!object} />
    </>}</Async>
  </Page>;
}

function ObjectTabs({isDeleted, ...props}: ObjectTabProps & {isDeleted: boolean}): JSX.Element {
  const namespace = useNamespace();
  const [wanted] = useParameter('tab');
  // An edit outlives its object, which can be created again from the text.
  const edit = useDraft(apiPath(props.kind, props.object.metadata.namespace, props.object.metadata.name));
  const applicable = TABS.filter(tab =>
    isDeleted ? tab.showsDeleted || (tab.id === 'yaml' && edit) : tab.appliesTo?.(props) ?? true);
  // The permissions of all tabs are checked, so that the open tab keeps its state when another starts to apply.
  const allowed = useAllowed(TABS, tab => tab.access?.(props)) ?? [];
  const tabs = applicable.filter(tab => allowed.includes(tab));
  const current = tabs.find(tab => tab.id === wanted) ?? tabs[0];
  const opened = useRef(new Set<string | undefined>()).current.add(current?.id);
  const hrefOf = (tab: string): string => objectLink(props.kind, namespace, props.object.metadata.name, {tab});
  return <>{current && <>
    <Tabs current={current.id} tabs={tabs.map(tab => ({...tab, href: hrefOf(tab.id)}))} />
    {tabs.filter(tab => tab === current || (tab.staysOpen && opened.has(tab.id))).map(tab =>
      <div key={tab.id} class="stack" hidden={tab !== current}>
        <Boundary reset={current.id}><tab.View {...props} /></Boundary>
      </div>)}
  </>}</>;
}
