import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {asError} from '../../api/http';
import type {Kind, KubeObject} from '../../api/types';
import {toYaml} from '../../editor/yaml';
import {Confirm} from '../../ui/Confirm';
import {toast} from '../../ui/toasts';
import {draft, type Draft} from './draft';
import {BOOKKEEPING, MANAGED_FIELDS, isSame, objectsOf, without} from './fields';
import {ObjectDiff} from './ObjectDiff';
import {Conflicts, Rejection, Warnings} from './outcomes';
import {rejectedLines} from './rejections';
import {planReplacement, type Replacement} from './replacement';
import {ReplaceOffer} from './ReplaceOffer';
import {update, type Collision, type Updated} from './update';

interface Review {
  start: () => void;
  /** The dialog with the result of the dry run, or what stands in its way. */
  outcome: JSX.Element | undefined;
  /** The lines that a refusal is about. */
  rejected?: number[];
  needsNewObject: boolean;
}

interface Refused {
  error: Error;
  lines: number[];
  plan?: Replacement;
}

/** Takes an edit through the dry run and the confirmation to the update. */
export function useReview(kind: Kind, edit: Draft | undefined): Review {
  const [state, setState] = useState<{of: Draft; result: Updated | Collision | Refused}>();
  const [isBusy, setBusy] = useState(false);

  async function start(of = edit): Promise<void> {
    if (of && !isBusy) {
      setBusy(true);
      setState({of, result: await save(kind, of, true).catch((cause: unknown) => examine(kind, of, asError(cause)))});
      setBusy(false);
    }
  }

  async function apply(of: Draft): Promise<void> {
    const result = await save(kind, of, false);
    if ('conflicts' in result) {
      setState({of, result});
    } else {
      draft.value = undefined;
      toast(`${kind.kind} ${result.live.metadata.name} updated.`);
    }
  }

  function outcome({of, result}: NonNullable<typeof state>): JSX.Element | undefined {
    if ('error' in result) {
      return of.base === edit?.base ? <Refusal kind={kind} refused={result} isCurrent={of === edit} /> : undefined;
    }
    if (of !== edit) {
      return undefined;
    }
    if ('conflicts' in result) {
      return <Conflicts collision={result} onKeep={() => {
        draft.value = {subject: of.subject, base: result.live, text: toYaml(without(result.merged, [MANAGED_FIELDS]))};
        void start(draft.value);
      }} />;
    }
    const isUnchanged = isSame(without(result.live, BOOKKEEPING), without(result.result, BOOKKEEPING));
    return <Confirm wide title={`Apply changes to ${kind.kind} ${result.live.metadata.name}?`} verb="Apply"
      disabled={isUnchanged} onConfirm={() => apply(of)}
      onClose={() => setState(last => last?.result === result ? undefined : last)}>
      <div class="stack review-body">
        <p class="muted">This is the result of a dry run on the server. Nothing has been written yet.</p>
        <Warnings warnings={result.warnings} />
        <ObjectDiff before={result.live} after={result.result} />
      </div>
    </Confirm>;
  }

  if (state && !edit) {
    setState(undefined);
  }
  const refused = state && 'error' in state.result ? state.result : undefined;
  const needsNewObject = refused?.plan !== undefined && state?.of === edit;
  return {start: () => void start(), outcome: state && outcome(state), rejected: refused?.lines, needsNewObject};
}

/** The reason stays while the user corrects the text, but the offer is only for the text that was checked. */
function Refusal({kind, refused, isCurrent}: {kind: Kind; refused: Refused; isCurrent: boolean}): JSX.Element {
  const {error, plan} = refused;
  return <>
    {(!plan || plan.live) && <Rejection error={error} />}
    {plan && isCurrent && <ReplaceOffer kind={kind} plan={plan} />}
  </>;
}

async function save(kind: Kind, of: Draft, dryRun: boolean): Promise<Updated | Collision> {
  return update(kind, ...sidesOf(of), dryRun);
}

async function examine(kind: Kind, of: Draft, error: Error): Promise<Refused> {
  // If no plan can be made, the refusal alone is shown.
  const plan = await Promise.resolve(of).then(sidesOf).then(sides => planReplacement(kind, ...sides, error))
    .catch(() => undefined);
  return {error, plan, lines: rejectedLines(of.text, [plan && !plan.live ? plan.obstacle : error], of.base)};
}

function sidesOf({text, base}: Draft): [base: KubeObject, edited: KubeObject] {
  const objects = objectsOf(text);
  if (!base || !objects[0] || objects.length > 1) {
    throw new Error(`The text must contain one object, but it contains ${objects.length}.`);
  }
  return [base, objects[0]];
}
