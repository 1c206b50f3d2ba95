import type {JSX} from 'preact';
import type {KubeObject} from '../../api/types';
import {count} from '../../ui/format';
import {Badge, Card} from '../../ui/layout';
import {Async, Notice, type Tone} from '../../ui/states';
import {OwnerNotice} from '../yaml/OwnerNotice';
import {useExplanation} from './explanation';
import {NodeMatrix} from './NodeMatrix';
import {Headline, TargetLink} from './parts';
import type {Explanation} from './types';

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

function Advice({pod, explanation}: {pod: KubeObject; explanation: Explanation}): JSX.Element {
  const {options, reasons, restricted} = explanation;
  const changesPod = options.some(({remedies}) => remedies.some(each => each.targets.some(({kind}) => kind === 'Pod')));
  return <Card title={reasons.length ? `What ${restricted ? 'could' : 'would'} make it fit` : 'What to do'}>
    <div class="why-options">
      {options.map(({node, remedies}, index) => <div key={index} class="why-option">
        {node && <h3>
          {index ? 'Or on' : 'On'} <TargetLink target={{kind: 'Node', namespace: '', name: node}} />
          {remedies.length > 1 && <div class="muted small">with all of these</div>}
        </h3>}
        <ul>{remedies.map(({text, targets}) => <li key={text}>
          {text}{targets.filter(({kind, name}) => kind !== 'Pod' && !(kind === 'Node' && name === node))
            .map(target => <>{' '}<TargetLink target={target} label={`Open ${target.name}`} /></>)}
        </li>)}</ul>
      </div>)}
      {changesPod && <WhereToEdit pod={pod} />}
    </div>
  </Card>;
}

function WhereToEdit({pod}: {pod: KubeObject}): JSX.Element {
  const {namespace = '', name, ownerReferences} = pod.metadata;
  return ownerReferences?.some(owner => owner.controller) ? <OwnerNotice object={pod} /> : <Notice tone="info">
    Most of a pod's spec cannot be changed in place. For such a change, the editor offers to replace the pod.{' '}
    <TargetLink target={{kind: 'Pod', namespace, name}} tab="yaml" label="Edit its YAML" />
  </Notice>;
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
