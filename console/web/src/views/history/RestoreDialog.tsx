import type {JSX} from 'preact';
import {asError} from '../../api/http';
import {useLoad} from '../../api/load';
import {withQuery} from '../../api/paths';
import type {Change, Kind, KubeObject} from '../../api/types';
import {navigate} from '../../app/location';
import {toYaml} from '../../editor/yaml';
import {Confirm} from '../../ui/Confirm';
import {Async} from '../../ui/states';
import {toast} from '../../ui/toasts';
import {NEW_OBJECTS, discardDraft, draft} from '../yaml/draft';
import {BOOKKEEPING, isSame, without} from '../yaml/fields';
import {ObjectDiff} from '../yaml/ObjectDiff';
import {Rejection, Warnings} from '../yaml/outcomes';
import {revisionAndTime} from './change';
import {prepare} from './restore';

interface Props {
  kind: Kind;
  version: Change;
  onRestored: () => void;
  onClose: () => void;
}

export function RestoreDialog({kind, version, onRestored, onClose}: Props): JSX.Element {
  const loaded = useLoad(async signal => {
    const restoration = await prepare(kind, version, signal);
    return {...restoration, trial: await restoration.run(true).catch(asError)};
  }, [version.revision]);
  const {live, trial, run} = loaded.data ?? {};
  const isUseful = trial && !(trial instanceof Error)
    && !isSame(without(live, BOOKKEEPING), without(trial.result, BOOKKEEPING));

  async function restore(): Promise<void> {
    await run?.(false);
    toast(`${kind.kind} ${version.name} restored.`);
    onRestored();
  }

  return <Confirm wide title={`Restore ${kind.kind} ${version.name}?`} verb="Restore" disabled={!isUseful}
    onConfirm={restore} onClose={onClose}>
    <div class="stack review-body"><Async of={loaded}>{({live, wanted, notes, trial}) => trial instanceof Error
      ? <>
        <Rejection error={trial} />
        {!live && <div><button type="button" onClick={() => editAsNew(wanted)}>Edit before creating</button></div>}
      </>
      : <>
        <p class="muted">
          {live ? 'The object goes back to' : 'The object is created again from'} revision {revisionAndTime(version)}.
          This is the result of a dry run on the server.
        </p>
        <Warnings warnings={[...notes, ...trial.warnings]} />
        <ObjectDiff before={live} after={trial.result} />
      </>}</Async></div>
  </Confirm>;
}

function editAsNew(object: KubeObject): void {
  if (discardDraft()) {
    navigate(withQuery('/ui/create', {namespace: object.metadata.namespace}));
    draft.value = {subject: NEW_OBJECTS, text: toYaml(object)};
  }
}
