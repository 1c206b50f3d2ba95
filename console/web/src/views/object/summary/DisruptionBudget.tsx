import type {JSX} from 'preact';
import type {KubeObject} from '../../../api/types';
import {count} from '../../../ui/format';
import {Badge, Card, Facts} from '../../../ui/layout';
import {selectorQuery} from '../../logs/selector';
import type {Selector} from '../fields';
import type {ObjectTabProps} from '../props';
import {PodTable} from './PodTable';
import {selected} from './selectorWords';

interface Budget extends KubeObject {
  spec?: {
    selector?: Selector;
    minAvailable?: number | string;
    maxUnavailable?: number | string;
    unhealthyPodEvictionPolicy?: string;
  };
  status?: {disruptionsAllowed?: number; currentHealthy?: number; desiredHealthy?: number; expectedPods?: number};
}

export function DisruptionBudget({object}: ObjectTabProps): JSX.Element {
  const {metadata, spec = {}, status = {}} = object as Budget;
  const {disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0, expectedPods = 0} = status;
  const tone = disruptionsAllowed > 0 ? 'good' : expectedPods > 0 ? 'warn' : 'neutral';
  return <>
    <Card title="Budget" actions={<Badge tone={tone}>{count(disruptionsAllowed, 'eviction')} allowed now</Badge>}>
      <Facts entries={[
        ['Protects', spec.selector ? `${selected('pods', spec.selector)} in this namespace`
          : 'no pods, because it has no selector'],
        ['Must stay available', spec.minAvailable],
        ['May be unavailable', spec.maxUnavailable],
        ['Healthy pods', `${currentHealthy} of ${expectedPods}; it needs ${desiredHealthy}`],
        ['Running pods that are not ready', spec.unhealthyPodEvictionPolicy === 'AlwaysAllow'
          ? 'May always be evicted' : 'May be evicted only while enough pods are healthy'],
      ]} />
    </Card>
    {spec.selector && <PodTable title="Selected pods" namespace={metadata.namespace}
      labelSelector={selectorQuery(spec.selector)} absence="This budget selects no pods" />}
  </>;
}
