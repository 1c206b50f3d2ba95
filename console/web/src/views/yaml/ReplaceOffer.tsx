import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {controllerOf} from '../../api/owners';
import type {Kind} from '../../api/types';
import {Notice} from '../../ui/states';
import {Reasons} from './outcomes';
import {OwnerNotice} from './OwnerNotice';
import {ReplaceDialog} from './ReplaceDialog';
import type {Replacement} from './replacement';

/** What the user can do about an edit that needs a new object. */
export function ReplaceOffer({kind, plan}: {kind: Kind; plan: Replacement}): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const {live, obstacle} = plan;
  if (live && controllerOf(live)) {
    return <OwnerNotice object={live} title={`This ${kind.kind} cannot be changed in this way`} />;
  }
  if (obstacle) {
    return <Notice tone="warn" title={`A new ${kind.kind} with this text would be rejected`}>
      <Reasons error={obstacle} />
      {live && obstacle.message.includes('exceeded quota') && <p>
        The old one still counts toward the quota. If you delete it, your text stays here and can be created.
      </p>}
    </Notice>;
  }
  return <>
    <Notice tone="info" title={`This change needs a new ${kind.kind}`}>
      <div class="row">
        <span class="grow">The server accepts your text as a new object. Nothing has been written yet.</span>
        <button onClick={() => setOpen(true)}>{live ? 'Replace…' : 'Create again…'}</button>
      </div>
    </Notice>
    {isOpen && <ReplaceDialog kind={kind} plan={plan} onClose={() => setOpen(false)} />}
  </>;
}
