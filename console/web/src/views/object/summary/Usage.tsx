import type {JSX} from 'preact';
import {useMemo} from 'preact/hooks';
import type {Selection} from '../../../api/live';
import {core} from '../../../api/paths';
import {useMetrics, type Usage} from '../../../api/usage';
import {count} from '../../../ui/format';
import {Card} from '../../../ui/layout';
import {Meter} from '../../../ui/Meter';
import type {UsageCell} from '../../list/addedColumns';
import {podSelector} from '../../logs/selector';
import type {Pod} from '../fields';
import type {ObjectTabProps} from '../props';
import {formatAmount, limitOf, reserved, sum} from './amounts';
import {useReadableList} from './readable';
import {Rows} from './Rows';

interface Amount {
  resource: string;
  value: number;
}

/** Requests and limits are not in the server's table, so comparing usage with them loads the whole pods. */
export const COMPARED_MAX = 500;
const RESOURCES: [keyof Usage, string][] = [['cpu', 'CPU'], ['memory', 'Memory']];

export function PodUsage({object}: ObjectTabProps): JSX.Element {
  const pods = [object as Pod].filter(({status}) => status?.phase === 'Running');
  return <Totals pods={pods} metrics={useMetrics(pods.length > 0 ? 'pods' : undefined, object.metadata)} />;
}

export function WorkloadUsage({object}: ObjectTabProps): JSX.Element {
  const selection = {namespace: object.metadata.namespace, labelSelector: podSelector(object)};
  const metrics = useMetrics(selection.labelSelector ? 'pods' : undefined, selection);
  const pods = useReadableList<Pod>(metrics && metrics.size <= COMPARED_MAX ? core('pods') : undefined,
    {...selection, fieldSelector: 'status.phase=Running'});
  return <Totals pods={pods?.data ?? []} metrics={metrics} />;
}

function Totals({pods, metrics}: {pods: Pod[]; metrics?: Map<string, Usage>}): JSX.Element | null {
  const usageOf = ({metadata}: Pod): Usage | undefined => metrics?.get(`${metadata.namespace}/${metadata.name}`);
  // The requests of a pod without metrics would make the shares too small.
  const measured = pods.filter(usageOf);
  const scope = `${measured.length < pods.length ? `${measured.length} of ` : ''}${count(pods.length, 'running pod')}`;
  return !metrics || pods.length === 0 ? null : <Card title="CPU and memory" flush
    actions={pods.length > 1 && <span class="muted small">Sum of {scope}</span>}>
    <Rows columns={['Resource', 'Used', 'Request', 'Limit']} items={measured.length > 0 ? RESOURCES : []}
      absence="No metrics are available yet." cells={([resource, label]) => {
        const value = sum(measured.map(pod => usageOf(pod)?.[resource] ?? 0));
        const request = sum(measured.map(pod => reserved(pod, 'requests', resource)));
        const limit = limitOf(measured, resource);
        return [
          label, <Used resource={resource} value={value} request={request} limit={limit} />,
          ...[request, limit].map(each => each ? formatAmount(resource, each) : <span class="muted">None</span>),
        ];
      }} />
  </Card>;
}

/** For a table of pods: the share of the limit, or else of the request. */
export function useUsageCell(selection: Selection | undefined): UsageCell | undefined {
  const pods = useReadableList<Pod>(selection && core('pods'), selection)?.data;
  return useMemo<UsageCell | undefined>(() => pods && ((row, resource, value) => {
    const pod = pods.find(({metadata}) => metadata.uid === row.metadata.uid);
    const limit = pod && limitOf([pod], resource);
    const whole = limit || (pod && reserved(pod, 'requests', resource));
    return !whole ? undefined : <>
      {formatAmount(resource, value)} <span class="muted small share">
        {percent(value, whole)} of {limit ? 'limit' : 'request'}
      </span>
    </>;
  }), [pods]);
}

/** Only a limit gets a bar: using more than the request is not a problem. */
export function Used({resource, value, request, limit}: Amount & {request: number; limit: number}): JSX.Element {
  const shares = [request && `${percent(value, request)} of request`, limit && `${percent(value, limit)} of limit`]
    .filter(Boolean).join(', ');
  return <Meter label={`Used ${resource}`} value={value} max={limit}>
    {formatAmount(resource, value)}{shares && <span class="muted"> ({shares})</span>}
  </Meter>;
}

export function Share({label, resource, value, max}: Amount & {label: string; max: number}): JSX.Element {
  return <Meter label={`${label} ${resource}`} value={value} max={max}>
    {formatAmount(resource, value)}{max > 0 && <span class="muted"> ({percent(value, max)})</span>}
  </Meter>;
}

function percent(value: number, whole: number): string {
  return `${Math.round(100 * value / whole)}%`;
}
