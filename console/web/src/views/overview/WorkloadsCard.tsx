import './workloads.css';
import type {JSX} from 'preact';
import type {Loaded} from '../../api/load';
import {listLink, objectLink} from '../../app/links';
import {Card} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import type {WorkloadKind} from './workloads';

const NAMED_MAX = 3;

export function WorkloadsCard(props: {workloads: Loaded<WorkloadKind[]>; namespace: string}): JSX.Element {
  const {workloads, namespace} = props;
  return <Card title="Workloads" flush>
    <Async of={workloads}>{kinds => kinds.some(({total}) => total)
      ? <ul class="overview-list">
        {kinds.filter(({total}) => total).map(kind => <KindRow key={kind.kind} kind={kind} namespace={namespace} />)}
      </ul>
      : <Empty title="No workloads">Nothing runs in {namespace || 'this cluster'} yet.</Empty>}</Async>
  </Card>;
}

function KindRow({kind, namespace}: {kind: WorkloadKind; namespace: string}): JSX.Element {
  const {total, notReady, failing} = kind;
  const healthy = total - notReady;
  // The verdict names those that fail. A starting pod is not worth a line: its controller has one.
  const named = kind.kind === 'Pod' ? [] : kind.objects.filter(each => !each.failing).slice(0, NAMED_MAX);
  return <li class="workload-kind">
    <a href={listLink(kind, namespace)}>{kind.kind}s</a>
    <svg viewBox={`0 0 ${total} 1`} preserveAspectRatio="none" aria-hidden="true">
      <rect class="good" width={healthy} height={1} />
      <rect class="warn" x={healthy} width={notReady - failing} height={1} />
      <rect class="bad" x={total - failing} width={failing} height={1} />
    </svg>
    <span class="number small">
      {healthy.toLocaleString('en')} <span class="muted">of {total.toLocaleString('en')} healthy</span>
    </span>
    {named.map(each => <div key={`${each.namespace}/${each.name}`} class="small muted truncate">
      <a href={objectLink(kind, each.namespace, each.name)}>
        {namespace ? '' : `${each.namespace}/`}{each.name}
      </a>: {each.message}
    </div>)}
  </li>;
}
