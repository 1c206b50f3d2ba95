import type {JSX} from 'preact';
import type {KubeObject} from '../../api/types';
import {count} from '../../ui/format';
import {Badge, Card} from '../../ui/layout';
import {Async, type Tone} from '../../ui/states';
import {OwnerNotice} from '../yaml/OwnerNotice';
import {useExplanation} from './explanation';
import {NodeMatrix} from './NodeMatrix';
import {Headline, TargetLink} from './parts';
import type {Explanation, Remedy} from './types';

const TONES: Record<Explanation['state'], Tone> = {BLOCKED: 'bad', WAITING: 'info', FINE: 'good'};

export function PodVerdict({pod}: {pod: KubeObject}): JSX.Element {
  return <div class="stack">
    <Async of={useExplanation<Explanation>('pod', pod)}>{explanation => <>
      <Headline tone={TONES[explanation.state]} text={explanation.headline}>
        {explanation.details.map(detail => <p key={detail}>{detail}</p>)}
      </Headline>
      {explanation.options.length > 0 && <Advice pod={pod} explanation={explanation} />}
      {explanation.restricted
        ? explanation.reasons.length > 0 && <Reasons reasons={explanation.reasons} />
        : explanation.matrix.groups.length > 0 && <NodeMatrix matrix={explanation.matrix} />}
    </>}</Async>
  </div>;
}

function Advice({pod, explanation: {options, reasons}}: {pod: KubeObject; explanation: Explanation}): JSX.Element {
  const isOwned = pod.metadata.ownerReferences?.some(owner => owner.controller) ?? false;
  const changesPod = options.some(({remedies}) => remedies.some(each => each.targets.some(({kind}) => kind === 'Pod')));
  return <Card title={reasons.length ? 'What would make it fit' : 'What to do'}>
    <div class="stack">
      {options.map(({node, remedies}, index) => <div key={node} class="why-option">
        {node && <h3 class="muted">
          {index ? 'Or, to' : 'To'} run it on {node}{remedies.length > 1 && ', do all of this'}
        </h3>}
        <ul>{remedies.map(remedy => <PodRemedy key={remedy.text} remedy={remedy} isOwned={isOwned} />)}</ul>
      </div>)}
      {changesPod && (isOwned ? <OwnerNotice object={pod} /> : <p class="muted small">
        Most of a pod's spec cannot be changed in place. For such a change, delete the pod and create it again.
      </p>)}
    </div>
  </Card>;
}

/** A pod that has an owner is changed there; the notice below the advice links to it. */
function PodRemedy({remedy: {text, targets}, isOwned}: {remedy: Remedy; isOwned: boolean}): JSX.Element {
  return <li class="why-remedy">
    <span>{text}</span>
    {targets.map(target => target.kind === 'Pod'
      ? !isOwned && <TargetLink target={target} tab="yaml" label="Pod's YAML" />
      : <TargetLink target={target} label={`Open ${target.name}`} />)}
  </li>;
}

function Reasons({reasons}: Pick<Explanation, 'reasons'>): JSX.Element {
  return <Card title="Why nodes were rejected">
    <div class="stack">
      <dl class="facts">
        {reasons.map(({problem, message, nodes}) => <>
          <dt><Badge tone="bad">{count(nodes, 'node')}</Badge></dt>
          <dd><div class="why-problem">{problem}</div><div class="muted small">{message}</div></dd>
        </>)}
      </dl>
      <p class="muted small">To see each node's verdict, you need permission to list nodes and all pods.</p>
    </div>
  </Card>;
}
