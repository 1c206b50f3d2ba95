import type {JSX} from 'preact';
import {Card} from '../../../ui/layout';
import {selectorQuery} from '../../logs/selector';
import type {ObjectTabProps} from '../props';
import {PodTable} from './PodTable';
import {effectOf, type Direction, type PolicySpec} from './policyWords';
import {selected} from './selectorWords';

export function NetworkPolicy({object}: ObjectTabProps): JSX.Element {
  const spec = (object.spec ?? {}) as PolicySpec;
  return <>
    <Card title="Policy">
      <div class="stack">
        <p>It selects <strong>{selected('pods', spec.podSelector)}</strong> in this namespace.</p>
        <div class="columns">
          <Effect title="Incoming" spec={spec} direction="Ingress" />
          <Effect title="Outgoing" spec={spec} direction="Egress" />
        </div>
        <p class="muted small">
          The policies of the pod at the other end must allow a connection too. Replies and connections from a pod's own
          node are always allowed; if Keelson enforces the policy, so are connections to that node, including DNS.
          Pods with hostNetwork are not selected.
        </p>
      </div>
    </Card>
    <PodTable title="Selected pods" namespace={object.metadata.namespace} fieldSelector="spec.hostNetwork=false"
      labelSelector={selectorQuery(spec.podSelector ?? {})} absence="This policy selects no pods" />
  </>;
}

function Effect({title, spec, direction}: {title: string; spec: PolicySpec; direction: Direction}): JSX.Element {
  const {effect, allowed} = effectOf(spec, direction);
  return <section class="container" aria-label={title}>
    <h3>{title}</h3>
    <div>{effect}{allowed.length > 0 && <ul class="sentences">{allowed.map(each => <li>{each}</li>)}</ul>}</div>
  </section>;
}
