import './nodes.css';
import type {JSX} from 'preact';
import {useCan} from '../../api/access';
import {request} from '../../api/http';
import {useLoad, type Loaded} from '../../api/load';
import {withQuery} from '../../api/paths';
import {quantity} from '../../api/quantity';
import {listLink, objectLink} from '../../app/links';
import {useParameter} from '../../app/location';
import {bytes, count} from '../../ui/format';
import {Card} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {isReady, type Node} from '../object/fields';
import {NODES, complaintOf} from './nodes';
import {UsageChart} from './UsageChart';

interface Sample {
  time: string;
  usageNanoCores: number;
  workingSetBytes: number;
}

/** Only the nodes of one page are queried, so the cost does not grow with the cluster. */
const PAGE_SIZE = 6;
const BY_NAME = new Intl.Collator('en', {numeric: true});

export function NodesCard({nodes}: {nodes: Loaded<Node[]>}): JSX.Element {
  return <Card title="Nodes" flush actions={<a class="small" href={listLink(NODES)}>All nodes</a>}>
    <Async of={nodes}>{all => all.length
      ? <NodeTable nodes={all} />
      : <Empty title="No nodes">Pods stay pending until a node joins.</Empty>}</Async>
  </Card>;
}

function NodeTable({nodes}: {nodes: Node[]}): JSX.Element {
  const showsUsage = useCan({verb: 'list', group: 'metrics.k8s.io', resource: 'nodes'}) ?? false;
  const [chosen, choose] = useParameter('nodes');
  const pages = Math.ceil(nodes.length / PAGE_SIZE);
  const page = Math.min(pages, Math.max(1, parseInt(chosen) || 1));
  const start = (page - 1) * PAGE_SIZE;
  const shown = nodes.map(node => ({node, rank: complaintOf(node) ? 0 : 1}))
    .sort((a, b) => a.rank - b.rank || BY_NAME.compare(a.node.metadata.name, b.node.metadata.name))
    .slice(start, start + PAGE_SIZE);
  return <>
    <table class="node-usage">
      <thead><tr><th>Node</th>{showsUsage && <><th>CPU, last hour</th><th>Memory, last hour</th></>}</tr></thead>
      <tbody>{shown.map(({node}) => <NodeRow key={node.metadata.name} node={node} showsUsage={showsUsage} />)}</tbody>
    </table>
    {pages > 1 && <div class="overview-more row">
      <span class="grow muted">{start + 1}–{start + shown.length} of {count(nodes.length, 'node')}</span>
      <button disabled={page === 1} onClick={() => choose(String(page - 1))}>Previous</button>
      <button disabled={page === pages} onClick={() => choose(String(page + 1))}>Next</button>
    </div>}
  </>;
}

function NodeRow({node, showsUsage}: {node: Node; showsUsage: boolean}): JSX.Element {
  const {name} = node.metadata;
  const complaint = complaintOf(node);
  const isCordoned = node.spec?.unschedulable;
  return <tr data-node={name}>
    <td>
      <a class="truncate" href={objectLink(NODES, undefined, name)} title={name}>{name}</a>
      <span class={`node-state small muted ${!isReady(node) ? 'bad' : complaint || isCordoned ? 'warn' : 'good'}`}>
        <span class="dot" />{complaint?.reason ?? 'Ready'}{isCordoned && ', cordoned'}
      </span>
    </td>
    {showsUsage && <Usage node={node} />}
  </tr>;
}

function Usage({node}: {node: Node}): JSX.Element {
  const path = withQuery('/keelson/v1/node-usage', {node: node.metadata.name});
  const {data, error} = useLoad(signal => request<{samples: Sample[]}>(path, {signal}), [path], 10_000);
  if (!data?.samples.length) {
    return <td colSpan={2} class="muted small">{data ? 'Its agent reports no usage.' : error?.message}</td>;
  }
  const cores = quantity(node.status?.capacity?.['cpu']) ?? 0;
  const memory = quantity(node.status?.capacity?.['memory']) ?? 0;
  const points = (value: (sample: Sample) => number): {time: number; value: number}[] =>
    data.samples.map(sample => ({time: Date.parse(sample.time), value: value(sample)}));
  return <>
    <td><UsageChart name="CPU" points={points(sample => sample.usageNanoCores / 1e9)} capacity={cores}
      capacityText={count(cores, 'core')} /></td>
    <td><UsageChart name="Memory" points={points(sample => sample.workingSetBytes)} capacity={memory}
      capacityText={bytes(memory)} /></td>
  </>;
}
