import type {JSX} from 'preact';
import {kindOf} from '../../../api/discovery';
import {quantity} from '../../../api/quantity';
import type {KubeObject} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {Card, Facts} from '../../../ui/layout';
import {selectorQuery} from '../../logs/selector';
import type {Selector} from '../fields';
import type {ObjectTabProps} from '../props';
import {formatAmount} from './amounts';
import {KindLink} from './Link';
import {Rows} from './Rows';

interface Value {
  averageUtilization?: number;
  averageValue?: string;
  value?: string;
}

interface Source {
  name?: string;
  container?: string;
  metric?: {name: string; selector?: Selector};
  describedObject?: {kind: string; name: string};
  target?: Value;
  current?: Value;
}

type Metric = Partial<Record<'resource' | 'containerResource' | 'pods' | 'object' | 'external', Source>>;

interface HorizontalPodAutoscaler extends KubeObject {
  spec: {
    scaleTargetRef: {apiVersion?: string; kind: string; name: string};
    minReplicas?: number;
    maxReplicas: number;
    metrics?: Metric[];
  };
  status?: {currentReplicas?: number; desiredReplicas?: number; lastScaleTime?: string; currentMetrics?: Metric[]};
}

export function Autoscaler({object}: ObjectTabProps): JSX.Element {
  const {metadata, spec, status = {}} = object as HorizontalPodAutoscaler;
  const target = spec.scaleTargetRef;
  const measured = (status.currentMetrics ?? []).map(sourceOf);
  return <div class="columns">
    <Card title="Scaling">
      <Facts entries={[
        ['Scales', <KindLink {...target} group={kindOf(target)?.group} namespace={metadata.namespace} />],
        ['Range', `${spec.minReplicas ?? 1} to ${spec.maxReplicas} replicas`],
        ['Current replicas', status.currentReplicas],
        // It is 0 until the controller has computed it.
        ['Desired replicas', status.desiredReplicas || undefined],
        ['Last scaled', status.lastScaleTime && <Age time={status.lastScaleTime} suffix=" ago" />],
      ]} />
    </Card>
    <Card title="Metrics" flush>
      <Rows columns={['Metric', 'Current', 'Target']} items={(spec.metrics ?? []).map(sourceOf)} cells={source => [
        nameOf(source),
        measured.filter(each => nameOf(each) === nameOf(source)).map(each => valueOf(source, each.current))
          .find(Boolean) ?? <span class="muted">Unknown</span>,
        valueOf(source, source.target),
      ]} />
    </Card>
  </div>;
}

function sourceOf({resource, containerResource, pods, object, external}: Metric): Source {
  return resource ?? containerResource ?? pods ?? object ?? external ?? {};
}

function nameOf({name, container, metric, describedObject}: Source): string {
  return [
    name ?? metric?.name, metric?.selector && `{${selectorQuery(metric.selector)}}`,
    container && `of container ${container}`, describedObject && `of ${describedObject.kind} ${describedObject.name}`,
  ].filter(Boolean).join(' ');
}

/** In the unit of the source's target. */
function valueOf({name = '', target = {}}: Source, given: Value = {}): string | undefined {
  if (target.averageUtilization !== undefined) {
    return given.averageUtilization === undefined ? undefined : `${given.averageUtilization}% of request`;
  }
  const value = quantity(target.averageValue ? given.averageValue : given.value);
  return value === undefined ? undefined : `${formatAmount(name, value)}${target.averageValue ? ' per pod' : ''}`;
}
