import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {asError} from '../../api/http';
import {useLifetime} from '../../api/load';
import type {Kind, KubeObject} from '../../api/types';
import {Confirm} from '../../ui/Confirm';
import {Notice} from '../../ui/states';
import {toast} from '../../ui/toasts';
import {DataLoss, useConsent, useLosses} from '../object/actions/DataLoss';
import {draft} from './draft';
import {without} from './fields';
import {ObjectDiff} from './ObjectDiff';
import {IDENTITY} from './recreated';
import {replace, type Replacement} from './replacement';

interface Props {
  kind: Kind;
  plan: Replacement;
  onClose: () => void;
}

/** The draft is given up only once the new object exists. */
export function ReplaceDialog({kind, plan, onClose}: Props): JSX.Element {
  const {live, wanted} = plan;
  const {name} = wanted.metadata;
  const losses = useLosses(kind, live ? [live] : []);
  const consent = useConsent(losses, name);
  const [awaited, setAwaited] = useState<KubeObject>();
  const lifetime = useLifetime();

  async function confirm(): Promise<void> {
    const written = draft.value;
    try {
      await replace(kind, plan, lifetime, setAwaited);
    } catch (cause) {
      throw new Error(`${asError(cause).message}\nYour text is still in the editor.`);
    } finally {
      setAwaited(undefined);
    }
    if (draft.value === written) {
      draft.value = undefined;
    }
    toast(`${kind.kind} ${name} ${live ? 'replaced' : 'created'}.`);
  }

  const verb = live ? 'Replace' : 'Create';
  return <Confirm wide danger={!!live} title={`${verb} ${kind.kind} ${name}?`} verb={verb} onConfirm={confirm}
    disabled={!consent.isGiven} onClose={onClose}>
    <div class="stack review-body">
      {live && <p>It is deleted with the objects it owns, and then created from your text. {cautionFor(kind)}</p>}
      <DataLoss losses={losses} />
      {consent.field}
      {awaited ? <Waiting old={awaited} /> : <ObjectDiff before={live && without(live, IDENTITY)} after={wanted} />}
    </div>
  </Confirm>;
}

function cautionFor({group, resource}: Kind): string {
  if (group === 'rbac.authorization.k8s.io') {
    return 'If your own permissions come from it, you cannot create it again.';
  }
  return resource === 'persistentvolumeclaims' ? 'The deletion waits until no pod uses the claim.' : '';
}

function Waiting({old}: {old: KubeObject}): JSX.Element {
  const {finalizers = []} = old.metadata;
  return <Notice tone="info" title={`Waiting until the old ${old.kind} is gone…`}>
    {finalizers.length > 0 && `Its finalizers: ${finalizers.join(', ')}. `}
    If you cancel, it is still deleted, but nothing is created. Your text stays in the editor.
  </Notice>;
}
