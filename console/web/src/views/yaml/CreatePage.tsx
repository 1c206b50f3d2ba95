import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {kindOf, kindOfResource} from '../../api/discovery';
import {asError} from '../../api/http';
import {withQuery} from '../../api/paths';
import type {KubeObject} from '../../api/types';
import {objectLink} from '../../app/links';
import {navigate, useNamespace, useParameter} from '../../app/location';
import {CodeEditor} from '../../editor/CodeEditor';
import {toYaml} from '../../editor/yaml';
import {Confirm} from '../../ui/Confirm';
import {count} from '../../ui/format';
import {Page} from '../../ui/layout';
import {Notice} from '../../ui/states';
import {toast} from '../../ui/toasts';
import {create, titleOf, tryOut, type Creation} from './creations';
import {NEW_OBJECTS, draft, useDraft} from './draft';
import {EditorBar} from './EditorBar';
import {objectsOf} from './fields';
import {ObjectDiff} from './ObjectDiff';
import {Rejection, Warnings} from './outcomes';
import {rejectedLines} from './rejections';
import {template} from './templates';

export default function CreatePage(): JSX.Element {
  const namespace = useNamespace() || 'default';
  const kind = kindOfResource(useParameter('group')[0], useParameter('resource')[0]);
  const original = kind ? template(kind) : '';
  const edit = useDraft(NEW_OBJECTS);
  const text = edit?.text ?? original;
  const [outcome, setOutcome] = useState<Creation[] | Error>();
  const [rejected, setRejected] = useState<number[]>();
  const [isBusy, setBusy] = useState(false);

  function change(next: string): void {
    draft.value = next === original ? undefined : {subject: NEW_OBJECTS, text: next};
  }

  async function review(): Promise<void> {
    if (isBusy) {
      return;
    }
    setBusy(true);
    const result = await Promise.resolve(text).then(objectsOf).then(all => tryOut(all, namespace)).catch(asError);
    setOutcome(result);
    setRejected(rejectedLines(text, result instanceof Error ? [result] : result.map(each => each.error)));
    setBusy(false);
  }

  async function createAll(creations: Creation[]): Promise<void> {
    const created: KubeObject[] = [];
    for (const [index, creation] of creations.entries()) {
      try {
        created.push(await create(creation, namespace));
      } catch (cause) {
        if (index === 0) {
          throw cause;
        }
        change(creations.slice(index).map(each => toYaml(each.object)).join('---\n'));
        return setOutcome(new Error(`Created ${created.map(titleOf).join(', ')}; the editor now shows the rest. `
          + `Failed to create ${titleOf(creation.object)}: ${asError(cause).message}`));
      }
    }
    draft.value = undefined;
    showCreated(created);
  }

  const creations = Array.isArray(outcome) ? outcome : [];
  const failed = creations.filter(each => each.error);
  return <Page title="Create objects" subtitle={
    `Separate objects with ---. Those without a namespace are created in ${namespace}.`}>
    <EditorBar isEdited={!!edit} canReview={text.trim() !== ''} onReview={() => void review()} />
    {outcome instanceof Error && <Rejection error={outcome} />}
    {failed.map(each => <Preview creation={each} />)}
    <CodeEditor label="YAML" value={text} rejected={rejected} onChange={change} onSubmit={() => void review()} />
    {creations.length > 0 && failed.length === 0 &&
      <Confirm wide title={`Create ${count(creations.length, 'object')}?`} verb="Create"
        onConfirm={() => createAll(creations)} onClose={() => setOutcome(last => last === outcome ? undefined : last)}>
        <div class="stack review-body">{creations.map(each => <Preview creation={each} />)}</div>
      </Confirm>}
  </Page>;
}

function Preview({creation: {object, written, error, awaits}}: {creation: Creation}): JSX.Element {
  return <section class="stack object-diff">
    <h3>{titleOf(object)}</h3>
    {error && <Rejection error={error} />}
    {awaits && <Notice tone="info">The server can check this only after {titleOf(awaits)} is created.</Notice>}
    {written && <Warnings warnings={written.warnings} />}
    {!error && <ObjectDiff after={written?.result ?? object} />}
  </section>;
}

function showCreated(created: KubeObject[]): void {
  const [only] = created.length === 1 ? created : [];
  const kind = only && kindOf(only);
  const namespaces = new Set(created.map(each => each.metadata.namespace));
  toast(`${only ? titleOf(only) : count(created.length, 'object')} created.`);
  navigate(kind ? objectLink(kind, only.metadata.namespace, only.metadata.name)
    : withQuery('/ui/history', {namespace: namespaces.size === 1 ? [...namespaces][0] : undefined}));
}
