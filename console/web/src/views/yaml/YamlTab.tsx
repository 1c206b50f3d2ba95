import type {JSX} from 'preact';
import {useMemo, useState} from 'preact/hooks';
import {useCan} from '../../api/access';
import {useLoad, useReload} from '../../api/load';
import {apiPath} from '../../api/paths';
import type {Kind, KubeObject} from '../../api/types';
import {CodeEditor} from '../../editor/CodeEditor';
import {toYaml} from '../../editor/yaml';
import {Async} from '../../ui/states';
import type {ObjectTabProps} from '../object/props';
import {draft, useDraft} from './draft';
import {EditorBar} from './EditorBar';
import {MANAGED_FIELDS, without} from './fields';
import {readIfExists} from './objects';
import {OwnerNotice} from './OwnerNotice';
import {useReview} from './review';
import {isSecret, masked} from './secrets';

export default function YamlTab({kind, object}: ObjectTabProps): JSX.Element {
  const {namespace, name, resourceVersion} = object.metadata;
  const path = apiPath(kind, namespace, name);
  // The page's own copy of the object has rounded large integers.
  const exact = useLoad(signal => readIfExists(path, signal), [path]);
  useReload(resourceVersion, exact.reload);
  // The editor of a deleted object stays for as long as it has unsaved text.
  const base = useDraft(path)?.base;
  return <div class="stack">
    <Async of={{...exact, data: exact.data ?? base}}>{live => <Editor key={path} kind={kind} live={live} />}</Async>
  </div>;
}

/** Follows the live object until the user types. */
function Editor({kind, live}: {kind: Kind; live: KubeObject}): JSX.Element {
  const {namespace, name} = live.metadata;
  const subject = apiPath(kind, namespace, name);
  const edit = useDraft(subject);
  const mayUpdate = useCan(kind.verbs.includes('update') ? {verb: 'update', ...kind, namespace, name} : undefined);
  const [isRevealed, setRevealed] = useState(edit !== undefined);
  const isMasked = isSecret(live) && !isRevealed;
  const base = edit?.base ?? live;
  const original = useMemo(() => toYaml(without(isMasked ? masked(base) : base, [MANAGED_FIELDS])), [base, isMasked]);
  const review = useReview(kind, edit);
  const isEditable = mayUpdate && !isMasked;

  function change(text: string): void {
    draft.value = text === original ? undefined : {subject, base, text};
  }

  return <>
    {!review.needsNewObject && <OwnerNotice object={live} />}
    {isMasked && <div class="row">
      <button onClick={() => setRevealed(true)}>Reveal values</button>
      <span class="muted small">The values of a Secret are encoded in base64.</span>
    </div>}
    {mayUpdate === false && <p class="muted small">Read-only: you may not update this {kind.kind}.</p>}
    {isEditable && <EditorBar isEdited={!!edit} canReview={!!edit} onReview={review.start} />}
    {review.outcome}
    <CodeEditor label="YAML" value={edit?.text ?? original} readOnly={!isEditable} onChange={change}
      rejected={review.rejected} onSubmit={review.start} />
  </>;
}
