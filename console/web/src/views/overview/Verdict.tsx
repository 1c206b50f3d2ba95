import type {JSX} from 'preact';
import type {Loaded} from '../../api/load';
import {here, useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {Icon} from '../../ui/Icon';
import {Badge} from '../../ui/layout';
import type {Tone} from '../../ui/states';
import {isReady, type Node} from '../object/fields';
import {leaderOf, type Findings} from './findings';
import {memberProblems, nodeProblems, workloadProblems, type Problem} from './problems';
import type {WorkloadKind} from './workloads';

/** Data that is null is not for this user, or does not exist on this server. */
interface Sources {
  findings: Loaded<Findings | null>;
  nodes: Loaded<Node[] | null>;
  workloads: Loaded<WorkloadKind[] | null>;
  namespace: string;
}

const SHOWN_MAX = 5;

/** Says whether anything is wrong, and what. */
export function Verdict(sources: Sources): JSX.Element {
  const {findings, nodes, workloads, namespace} = sources;
  const [extent] = useParameter('problems');
  const problems = [
    ...findings.data ? memberProblems(findings.data) : [],
    ...nodeProblems(nodes.data ?? []),
    ...workloadProblems(workloads.data ?? [], namespace),
  ];
  const shown = extent === 'all' ? problems : problems.slice(0, SHOWN_MAX);
  const [tone, headline] = verdictOf(sources, problems);
  return <section class={`card flush verdict ${tone}`} aria-label="Health">
    <div class="verdict-head">
      <span class="verdict-mark"><Icon name={tone} size={24} /></span>
      <div class="grow">
        <h2 aria-live="polite">{headline}</h2>
        <p class="muted">{summaryOf(sources).join(' · ') || '\u00a0'}</p>
      </div>
    </div>
    {problems.length > 0 && <ul class="overview-list" aria-label="Problems">
      {shown.map(problem => <ProblemRow key={`${problem.title} ${problem.reason}`} problem={problem} />)}
    </ul>}
    {problems.length > SHOWN_MAX && <a class="overview-more" href={here({problems: extent === 'all' ? '' : 'all'})}>
      {extent === 'all' ? 'Show fewer' : `Show all ${problems.length}`}
    </a>}
  </section>;
}

function ProblemRow({problem: {tone, title, reason, detail, href, action}}: {problem: Problem}): JSX.Element {
  return <li>
    <a class={`problem ${tone}`} href={href}>
      <Icon name={tone} />
      <span class="grow">
        <strong>{title}</strong> {reason && <Badge>{reason}</Badge>}
        {detail && <span class="problem-detail muted">{detail}</span>}
      </span>
      <span class="problem-action"><span>{action}</span><Icon name="right" size={14} /></span>
    </a>
  </li>;
}

/** All is well only if every source has just said so. */
function verdictOf({findings, nodes, workloads, namespace}: Sources, problems: Problem[]): [Tone, string] {
  const all = [findings, nodes, workloads];
  if (findings.data?.health === 'down') {
    return ['bad', 'The cluster is down'];
  }
  if (findings.data?.health === 'unknown') {
    return ['warn', 'The cluster does not respond in time'];
  }
  if (problems.length) {
    return ['warn', `${count(problems.length, 'problem needs', 'problems need')} attention`];
  }
  if (all.some(({error}) => error)) {
    return ['neutral', 'The state of the cluster is unknown'];
  }
  if (all.some(({data}) => data === undefined)) {
    return ['neutral', 'Checking…'];
  }
  if (!findings.data && !nodes.data && !workloads.data?.length) {
    return ['neutral', `You may not list workloads in ${namespace || 'all namespaces'}`];
  }
  return ['good', namespace ? `Everything in ${namespace} is healthy` : 'Everything is healthy'];
}

function summaryOf({findings, nodes, workloads, namespace}: Sources): string[] {
  const parts = [];
  if (findings.data) {
    const leader = leaderOf(findings.data);
    const {length} = findings.data.members;
    parts.push(!leader ? 'No leader'
      : length === 1 ? `${leader.name} is the only member` : `${leader.name} is the leader of ${length} members`);
  }
  if (nodes.data) {
    const {length} = nodes.data;
    parts.push(length ? `${nodes.data.filter(isReady).length} of ${count(length, 'node')} ready` : 'no nodes');
  }
  const pods = workloads.data?.find(({kind}) => kind === 'Pod');
  if (pods) {
    parts.push(`${count(pods.total, 'pod')}${namespace && ` in ${namespace}`}`);
  }
  if (findings.data?.failover) {
    parts.push(`failover: ${findings.data.failover}`);
  }
  return parts;
}
