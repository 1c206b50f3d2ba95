import type {JSX} from 'preact';
import {count} from '../../ui/format';
import {Badge, Card} from '../../ui/layout';
import {Notice, type Tone} from '../../ui/states';
import {isOver, phaseOf, titleOf, type Phase, type Upgrade, type UpgradeStep} from './upgrade';

type Label = [text: string, tone: Tone];

const TONES: Record<Phase, Tone> =
  {Running: 'info', Waiting: 'warn', Complete: 'good', Stopped: 'bad', Cancelled: 'neutral'};
const STATES: Record<UpgradeStep['state'], Label> = {
  STAGING: ['Preparing', 'neutral'], STAGED: ['Queued', 'neutral'], INSTALLING: ['Installing', 'info'],
  DONE: ['Done', 'good'], FAILED: ['Failed', 'bad'], OFF: ['Off', 'warn'], MANUAL: ['Skipped', 'warn'],
};
/** The steps of a stopped or cancelled upgrade keep their last state. */
const ABANDONED: Partial<typeof STATES> = {
  STAGING: ['Not started', 'neutral'], STAGED: ['Not started', 'neutral'], INSTALLING: ['Result unknown', 'warn'],
};

export function UpgradeCard({upgrade}: {upgrade: Upgrade}): JSX.Element {
  const {steps, version, packages, waitingFor} = upgrade;
  const phase = phaseOf(upgrade);
  const labels = phase === 'Running' ? STATES : {...STATES, ...ABANDONED};
  const done = steps.filter(({state}) => state === 'DONE').length;
  return <div id="upgrade">
    <Card title={titleOf(upgrade)} flush actions={<Badge tone={TONES[phase]}>{phase}</Badge>}>
      {phase === 'Running' && waitingFor && <Notice tone="info">Waiting: {waitingFor}</Notice>}
      {phase === 'Waiting' && <Notice tone="info">The machines that are off get {version} when they return.</Notice>}
      {phase === 'Stopped' && <Notice tone="warn">
        Remove the cause, and run <code>keelson upgrade {packages.length ? 'PACKAGE...' : '--rollback'}</code> again.
        {done > 0 && packages.length > 0 && <> To go back, run <code>keelson upgrade --rollback</code>.</>}
      </Notice>}
      <details class="upgrade" open={!isOver(upgrade)}>
        <summary class="small">
          {done} of {count(steps.length, 'machine')} done
          <svg viewBox={`0 0 ${steps.length} 1`} preserveAspectRatio="none" aria-hidden="true">
            {steps.map(({state}, index) => <rect class={labels[state][1]} x={index} width={0.97} height={1} />)}
          </svg>
        </summary>
        <ul class="overview-list overview-rows" aria-label="Machines">
          {steps.map(({machine: {name, role}, from, state, note}) => <li key={`${role} ${name}`}>
            <span>
              <strong>{name}</strong>{' '}
              <span class="muted small">{role.toLowerCase()}, {state === 'DONE' ? version : from || 'unknown'}</span>
            </span>
            <Badge tone={labels[state][1]}>{labels[state][0]}</Badge>
            {note && <p class="muted small">{note}</p>}
          </li>)}
        </ul>
      </details>
    </Card>
  </div>;
}
