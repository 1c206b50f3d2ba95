import './actions.css';
import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import type {KubeObject} from '../../../api/types';
import type {ObjectTabProps} from '../props';
import {useActions, type Action} from './available';

export function Actions({kind, object}: ObjectTabProps): JSX.Element {
  const actions = useActions({kind, object}) ?? [];
  // A dialog acts on the object that the user saw when it opened, not on one that has replaced it since.
  const [open, setOpen] = useState<Action & {object: KubeObject}>();
  return <>
    {actions.map((action, index) =>
      <button key={index} class={action.label === 'Delete' ? 'danger' : ''} aria-haspopup="dialog"
        onClick={() => setOpen({...action, object})}>{action.label}</button>)}
    {open && <open.Dialog kind={kind} object={open.object} onClose={() => setOpen(undefined)} />}
  </>;
}
