import type {Tone} from '../../ui/states';
import type {Column, Row} from './table';

/** The first match decides. */
const STATES: [RegExp, Tone][] = [
  [/Err|BackOff|Fail|Invalid|NotReady|OOMKilled|Evicted|Lost|Denied|Exceeded|Unhealthy|Degraded|CannotRun/, 'bad'],
  [/OutOf|ExitCode:|Signal:/, 'bad'],
  [/Pending|Unknown|Terminating|SchedulingDisabled|SchedulingGated|Unschedulable|Released|Warning/, 'warn'],
  [/^Init:|Creating|Initializing|Progressing/, 'info'],
  [/^(Running|Ready|Active|Bound|Available|Healthy|Approved|True)\b/, 'good'],
];

const STATE_COLUMNS = new Set(['status', 'phase', 'state', 'condition', 'health']);
const READY_COLUMNS = new Set(['ready', 'available', 'healthy', 'synced']);

/** The tone of a status such as Running or CrashLoopBackOff. */
export function toneOfState(state: string): Tone {
  return STATES.find(([pattern]) => pattern.test(state))?.[1] ?? 'neutral';
}

export function isReadiness({name}: Column): boolean {
  return READY_COLUMNS.has(name.toLowerCase());
}

/** The tone of a cell that is shown as a badge; undefined for any other. */
export function toneOfCell(column: Column, text: string, {cells, desired}: Row): Tone | undefined {
  const name = column.name.toLowerCase();
  if (!text || text === '<none>') {
    return undefined;
  }
  if (STATE_COLUMNS.has(name) || (name === 'type' && (text === 'Warning' || text === 'Normal'))) {
    return toneOfState(text);
  }
  if (!isReadiness(column)) {
    return undefined;
  }
  const [, ready, wanted] = /^(\d+)\/(\d+)$/.exec(name === 'ready' && desired ? `${text}/${desired}` : text) ?? [];
  if (wanted) {
    // The containers of a pod that has finished are not meant to be ready.
    const isIdle = wanted === '0' || cells.includes('Completed');
    return isIdle ? 'neutral' : Number(ready) >= Number(wanted) ? 'good' : 'warn';
  }
  return /^true/i.test(text) ? 'good' : /^false/i.test(text) ? 'bad' : text === 'Unknown' ? 'warn' : undefined;
}
