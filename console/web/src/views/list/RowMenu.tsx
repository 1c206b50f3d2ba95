import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useAllowed, type Access} from '../../api/access';
import {useLoad} from '../../api/load';
import type {Kind} from '../../api/types';
import {objectLink} from '../../app/links';
import {useNamespace} from '../../app/location';
import {Menu} from '../../ui/Menu';
import {Async, Loading} from '../../ui/states';
import {useActions, type Action} from '../object/actions/available';
import {reread} from '../object/actions/patch';
import {LOGS, TERMINAL} from '../object/podTabs';
import type {ObjectTabProps} from '../object/props';
import type {Row} from './table';

interface Props {
  kind: Kind;
  row: Row;
  anchor: HTMLElement;
  onClose: () => void;
}

/** The menu of a row, and then the dialog of the chosen action. A row has only metadata, so it reads the object. */
export function RowMenu({kind, row, anchor, onClose}: Props): JSX.Element {
  const loaded = useLoad(signal => reread(kind, row, signal), []);
  const [action, setAction] = useState<Action>();
  if (action && loaded.data) {
    return <action.Dialog kind={kind} object={loaded.data} onClose={onClose} />;
  }

  function choose(chosen: Action): void {
    anchor.focus(); // The dialog returns the focus to where it was.
    setAction(chosen);
  }

  return <Menu label={row.metadata.name} anchor={anchor} onClose={onClose}>
    <Async of={loaded}>{object => <Items kind={kind} object={object} onChoose={choose} />}</Async>
  </Menu>;
}

function Items({onChoose, ...props}: ObjectTabProps & {onChoose: (action: Action) => void}): JSX.Element {
  const chosen = useNamespace();
  const {name, namespace = chosen} = props.object.metadata;
  const links = useAllowed(linksOf(props), link => link.needs);
  const actions = useActions(props);
  return !links || !actions ? <Loading /> : <>
    {links.map(({label, tab}) =>
      <a key={tab} role="menuitem" href={objectLink(props.kind, namespace, name, {tab})}>{label}</a>)}
    {actions.length > 0 && <hr />}
    {actions.map(action => <button key={action.label} role="menuitem" class={action.label === 'Delete' ? 'danger' : ''}
      onClick={() => onChoose(action)}>{action.label}</button>)}
  </>;
}

function linksOf(props: ObjectTabProps): {label: string; tab: string; needs?: Access}[] {
  const {kind, object: {metadata: {namespace, name}}} = props;
  const edit = {verb: 'update', ...kind, namespace, name};
  return [
    ...Object.entries({Logs: LOGS, Shell: TERMINAL}).filter(([, tab]) => tab.appliesTo(props))
      .map(([label, {id, access}]) => ({label, tab: id, needs: access(props)})),
    ...kind.verbs.includes(edit.verb) ? [{label: 'Edit', tab: 'yaml', needs: edit}] : [],
    {label: 'History', tab: 'history'},
  ];
}
