import './yaml.css';
import type {JSX} from 'preact';
import {useMemo, useState} from 'preact/hooks';
import type {KubeObject} from '../../api/types';
import {Diff} from '../../editor/Diff';
import {toYaml} from '../../editor/yaml';
import {BOOKKEEPING, LAST_APPLIED, STATUS, isSame, without, type Path} from './fields';
import {isSecret, masked} from './secrets';

interface Props {
  /** Undefined if the object does not exist on this side. */
  before?: KubeObject;
  after?: KubeObject;
}

/** Fields that change along with most edits, and would distract from them. */
const DERIVED = [STATUS, LAST_APPLIED, ['metadata', 'annotations', 'deployment.kubernetes.io/revision']];

/** The differences between two versions of an object. The values of a Secret are masked until they are revealed. */
export function ObjectDiff({before, after}: Props): JSX.Element {
  const [showsDerived, setShowsDerived] = useState(false);
  const [revealed, setRevealed] = useState<Props>();
  const hasSecret = isSecret(before) || isSecret(after);
  // Revealing one pair of versions does not reveal the next.
  const isRevealed = revealed !== undefined && revealed.before === before && revealed.after === after;
  const {texts, hasDerived} = useMemo(() => {
    const sides = hasSecret && !isRevealed
      ? [before && masked(before), after && masked(after, before)] : [before, after];
    const omitting = (paths: Path[]): unknown[] => sides.map(side => without(side, paths));
    const [full, brief] = [omitting(BOOKKEEPING), omitting([...BOOKKEEPING, ...DERIVED])];
    const hasDerived = !isSame(brief[0], brief[1]) && !isSame(omitting(DERIVED), sides);
    const shown = hasDerived && !showsDerived ? brief : full;
    return {hasDerived, texts: shown.map(side => side ? toYaml(side) : '')};
  }, [before, after, isRevealed, showsDerived]);
  return <div class="stack object-diff">
    <Diff before={texts[0] ?? ''} after={texts[1] ?? ''} />
    {(hasSecret || hasDerived) && <div class="row">
      {hasSecret && <button type="button" onClick={() => setRevealed(isRevealed ? undefined : {before, after})}>
        {isRevealed ? 'Hide values' : 'Reveal values'}
      </button>}
      {hasDerived && <label class="row muted small">
        <input type="checkbox" checked={showsDerived} onChange={() => setShowsDerived(!showsDerived)} />
        Include status and generated annotations
      </label>}
    </div>}
  </div>;
}
