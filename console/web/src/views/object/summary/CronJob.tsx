import type {ComponentChildren, JSX} from 'preact';
import {controllerOf} from '../../../api/owners';
import type {Condition, KubeObject} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {duration} from '../../../ui/format';
import {Badge, Card, Facts} from '../../../ui/layout';
import {Async, type Tone} from '../../../ui/states';
import type {ObjectTabProps} from '../props';
import {Link} from './Link';
import {useReadableList} from './readable';
import {Rows} from './Rows';
import {scheduleWords} from './scheduleWords';

interface Scheduled extends KubeObject {
  spec: {
    schedule: string;
    timeZone?: string;
    suspend?: boolean;
    concurrencyPolicy: string;
    startingDeadlineSeconds?: number;
    successfulJobsHistoryLimit: number;
    failedJobsHistoryLimit: number;
  };
  status?: {lastScheduleTime?: string; lastSuccessfulTime?: string};
}

interface Job extends KubeObject {
  status?: {startTime?: string; conditions?: Condition[]};
}

const JOBS = {group: 'batch', version: 'v1', resource: 'jobs'};
const OVERLAP: Record<string, string> = {
  Allow: 'Runs may overlap',
  Forbid: 'No run starts while another is active',
  Replace: 'A new run replaces an active one',
};
const RESULTS: Record<string, Tone> = {Complete: 'good', Failed: 'bad', Suspended: 'neutral'};

export function CronJob({object}: ObjectTabProps): JSX.Element {
  const {metadata: {namespace, uid}, spec, status} = object as Scheduled;
  const jobs = useReadableList<Job>(JOBS, {namespace});
  const ago = (time?: string): ComponentChildren => time ? <Age time={time} suffix=" ago" /> : 'Never';
  const created = (job: Job): number => Date.parse(job.metadata.creationTimestamp ?? '');
  return <>
    <Card title="Schedule" actions={spec.suspend && <Badge tone="warn">Suspended</Badge>}>
      <Facts entries={[
        ['Runs', <div class="row">{scheduleWords(spec.schedule)} <code class="badge neutral">{spec.schedule}</code>
        </div>],
        ['Time zone', spec.timeZone ?? (!spec.schedule.includes('TZ=') && 'UTC')],
        ['Concurrency', OVERLAP[spec.concurrencyPolicy]],
        ['Starting deadline', spec.startingDeadlineSeconds !== undefined && `${spec.startingDeadlineSeconds}s`],
        ['Last scheduled', ago(status?.lastScheduleTime)],
        ['Last success', ago(status?.lastSuccessfulTime)],
        ['Runs kept', `${spec.successfulJobsHistoryLimit} successful, ${spec.failedJobsHistoryLimit} failed`],
      ]} />
    </Card>
    {jobs && <Card title="Last runs" flush>
      <Async of={jobs}>{all => <Rows columns={['Job', 'Status', 'Started', 'Duration', 'Cause']} cells={run}
        items={all.filter(job => controllerOf(job)?.uid === uid).sort((a, b) => created(b) - created(a))}
        absence="This CronJob has no Jobs." />}
      </Async>
    </Card>}
  </>;
}

function run({metadata: {namespace, name}, status: {startTime, conditions} = {}}: Job): ComponentChildren[] {
  const result = conditions?.findLast(({type, status}) => status === 'True' && type in RESULTS);
  const end = result?.lastTransitionTime;
  return [
    <Link group={JOBS.group} kind="Job" namespace={namespace} name={name} />,
    <Badge tone={result ? RESULTS[result.type] : 'info'}>{result?.type ?? 'Active'}</Badge>,
    startTime && <Age time={startTime} suffix=" ago" />,
    startTime && end && duration(Date.parse(end) - Date.parse(startTime)),
    result?.type === 'Failed' && (result.message || result.reason),
  ];
}
