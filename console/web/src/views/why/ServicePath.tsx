import type {JSX} from 'preact';
import type {KubeObject} from '../../api/types';
import {useParameter} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Badge, Card} from '../../ui/layout';
import {Async, type Tone} from '../../ui/states';
import {ClientChoice} from './ClientChoice';
import {useExplanation} from './explanation';
import {Headline, TargetLink} from './parts';
import type {PacketPath, Step, StepState} from './types';

const STATES: Record<StepState, {tone: Tone; label: string}> = {
  FINE: {tone: 'good', label: 'Passes'},
  WARNING: {tone: 'warn', label: 'Check this'},
  BROKEN: {tone: 'bad', label: 'Breaks here'},
  UNKNOWN: {tone: 'info', label: 'Unknown'},
  SKIPPED: {tone: 'neutral', label: 'Not reached'},
};

export function ServicePath({service}: {service: KubeObject}): JSX.Element {
  const [from] = useParameter('from');
  const [fromNamespace] = useParameter('fromNamespace');
  const path = useExplanation<PacketPath>('service', service, from ? {from, fromNamespace} : {});
  const isAlias = (service.spec as {type?: string} | undefined)?.type === 'ExternalName';
  const steps = path.data?.steps ?? [];
  const broken = steps.findIndex(step => step.state === 'BROKEN');
  // The choice of a client stays in place while a path loads or fails, so that it keeps the focus.
  return <div class="stack">
    <Async of={path}>{({state, headline}) => <Headline tone={STATES[state].tone} text={headline}>
      <p>
        {broken >= 0 && `The path breaks at step ${broken + 1} of ${steps.length}. `}
        This follows from the cluster's objects; no packet was sent.
      </p>
    </Headline>}</Async>
    <Card title="The path of a packet"
      actions={!isAlias && <ClientChoice namespace={service.metadata.namespace ?? ''} />}>
      <ol class="why-path">
        {steps.map((step, index) => <PathStep key={step.title} step={step} isCut={broken >= 0 && index >= broken} />)}
      </ol>
    </Card>
  </div>;
}

/** `isCut` means that no packet gets beyond this step. */
function PathStep({step, isCut}: {step: Step; isCut: boolean}): JSX.Element {
  const {tone, label} = STATES[step.state];
  const isQuiet = step.state === 'FINE' || step.state === 'SKIPPED';
  return <li class={`why-step ${tone}${isCut ? ' cut' : ''}`} aria-label={step.title}>
    <span class="why-marker"><Icon name={tone} size={20} /></span>
    <div class="why-title">
      <h3>{step.title}</h3>
      {isQuiet ? <span class="visually-hidden">{label}</span> : <Badge tone={tone}>{label}</Badge>}
    </div>
    <div class="why-body">
      <p class={step.state === 'SKIPPED' ? 'muted' : undefined}>{step.summary}</p>
      {step.items.length > 0 && <ul class="muted small">
        {step.items.map(({text, targets}, index) => <li key={index}>
          {targets.map(target => <><TargetLink target={target} />{' '}</>)}{text}
        </li>)}
        {step.omitted > 0 && <li>and {step.omitted.toLocaleString('en')} more</li>}
      </ul>}
      {step.remedies.map(({text, targets}) => <div key={text} class="why-remedy">
        <span>{text}</span>
        {targets.map(target => target.kind === 'Pod'
          ? <TargetLink target={target} tab="why" label="Explain the pod" />
          : <TargetLink target={target} tab="yaml" label={`Open the ${target.kind}'s YAML`} />)}
      </div>)}
    </div>
  </li>;
}
