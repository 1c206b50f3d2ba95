import type {JSX} from 'preact';
import type {Condition} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {Badge, Card} from '../../../ui/layout';
import type {Tone} from '../../../ui/states';
import type {ObjectTabProps} from '../props';

/** Conditions that report a problem when they are true, and those that report one when they are false. */
const NEGATIVE = /Pressure|Unavailable|Fail|Error|Degraded|Stalled|Denied|DisruptionTarget|NonStructural|^Not[A-Z]/;
const POSITIVE = /Ready|Available|Initialized|Scheduled|Progressing|Established|Accepted|Approved|Complete|Healthy/;

export function Conditions({object}: ObjectTabProps): JSX.Element | null {
  // A custom resource may have anything in this field.
  const found = (object.status as {conditions?: unknown} | undefined)?.conditions;
  const conditions = (Array.isArray(found) ? found as (Condition | null)[] : [])
    .filter((each): each is Condition => typeof each?.type === 'string');
  return conditions.length === 0 ? null : <Card title="Conditions" flush>
    <div class="scroll"><table class="notes">
      <thead><tr><th>Type</th><th>Status</th><th>Since</th><th>Reason</th><th>Message</th></tr></thead>
      <tbody>{conditions.map((condition, index) => <tr key={index}>
        <td>{condition.type}</td>
        <td class="status"><Badge tone={toneOf(condition)}>{String(condition.status)}</Badge></td>
        <td><Age time={textOf(condition.lastTransitionTime)} /></td>
        <td>{textOf(condition.reason)}</td>
        <td class="message">{textOf(condition.message)}</td>
      </tr>)}</tbody>
    </table></div>
  </Card>;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function toneOf({type, status, reason}: Condition): Tone {
  if (status !== 'True' && status !== 'False') {
    return 'warn';
  }
  if (NEGATIVE.test(type)) {
    return status === 'True' ? 'bad' : 'good';
  }
  return !POSITIVE.test(type) || reason === 'PodCompleted' ? 'neutral' : status === 'True' ? 'good' : 'warn';
}
