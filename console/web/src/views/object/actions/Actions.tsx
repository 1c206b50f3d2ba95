import './actions.css';
import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useAllowed} from '../../../api/access';
import type {KubeObject} from '../../../api/types';
import type {ObjectTabProps} from '../props';
import {actionsFor, type Action} from './available';

export function Actions({kind, object}: ObjectTabProps): JSX.Element {
  const actions = actionsFor({kind, object});
  const granted = useAllowed(actions.flatMap(action => action.needs), access => access) ?? [];
  // A dialog acts on the object that the user saw when it opened, not on one that has replaced it since.
  const [open, setOpen] = useState<Action & {object: KubeObject}>();
  return <>
    {actions.map((action, index) => action.needs.every(access => granted.includes(access)) &&
      <button key={index} class={action.label === 'Delete' ? 'danger' : ''} aria-haspopup="dialog"
        onClick={() => setOpen({...action, object})}>{action.label}</button>)}
    {open && <open.Dialog kind={kind} object={open.object} onClose={() => setOpen(undefined)} />}
  </>;
}
