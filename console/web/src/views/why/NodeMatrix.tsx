import type {JSX} from 'preact';
import {useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Icon} from '../../ui/Icon';
import {Badge, Card} from '../../ui/layout';
import {TargetLink} from './parts';
import type {Group, Matrix} from './types';

/** What each of the scheduler's filters checks, for readers who do not know their names. */
const SUBJECTS: Record<string, string> = {
  NodeUnschedulable: 'Cordon',
  NodeName: 'Node name',
  TaintToleration: 'Taints',
  NodeAffinity: 'Node labels',
  NodePorts: 'Host ports',
  NodeResourcesFit: 'Resources',
  VolumeRestrictions: 'Volume sharing',
  NodeVolumeLimits: 'Volume limit',
  VolumeBinding: 'Volumes',
  VolumeZone: 'Volume zone',
  DynamicResources: 'Devices',
  PodTopologySpread: 'Spread',
  InterPodAffinity: 'Pod affinity',
};

export function NodeMatrix({matrix: {filters, groups, omitted}}: {matrix: Matrix}): JSX.Element {
  const [shown, setShown] = useParameter('filters');
  const rejecting = filters.filter(name => groups.some(group => group.failures.some(({filter}) => filter === name)));
  const columns = shown === 'all' ? filters : rejecting;
  const passed = filters.length - rejecting.length;
  const toggle = <label class="why-all-filters row small">
    <input type="checkbox" checked={shown === 'all'}
      onChange={event => setShown(event.currentTarget.checked ? 'all' : '')} />
    Show the {count(passed, 'filter')} that these nodes pass
  </label>;
  return <Card title="Each node's verdict" flush actions={passed > 0 && toggle}>
    <div class="scroll" tabIndex={0} role="group" aria-label="Nodes by filter">
      <table class="why-matrix">
        <thead><tr>
          <th scope="col">Node</th>
          {columns.map(name => <th key={name} scope="col">
            <span class="why-subject">{SUBJECTS[name] ?? name}</span>{SUBJECTS[name] && name}
          </th>)}
        </tr></thead>
        <tbody>{groups.map(group => <tr key={group.names[0]}>
          <Nodes group={group} />
          {columns.map(name => <Cell key={name} filter={name} group={group} />)}
        </tr>)}</tbody>
      </table>
    </div>
    {omitted > 0 && <p class="why-footnote muted">Not shown: {count(omitted, 'node')} with other verdicts.</p>}
  </Card>;
}

function Nodes({group: {nodes, names, failures}}: {group: Group}): JSX.Element {
  return <th scope="row">
    {nodes > 1 && <div>{count(nodes, 'node')}</div>}
    <div class={nodes > 1 ? 'row small' : 'row'}>
      {names.map(name => <TargetLink key={name} target={{kind: 'Node', namespace: '', name}} />)}
      {nodes > names.length && '…'}
      {failures.length === 0 && <Badge tone="good">Fits</Badge>}
    </div>
  </th>;
}

function Cell({filter, group}: {filter: string; group: Group}): JSX.Element {
  const failures = group.failures.filter(each => each.filter === filter);
  if (failures.length === 0) {
    return <td class="why-passes good"><Icon name="check" /><span class="visually-hidden">Passes</span></td>;
  }
  return <td>
    {failures.map(({problem, detail}) => <div key={detail} class="why-failure bad">
      <Icon name="close" />
      <div>
        <div class="why-problem">{problem}</div>
        <div class="small">{group.nodes > 1 && `${group.names[0]}: `}{detail}</div>
      </div>
    </div>)}
  </td>;
}
