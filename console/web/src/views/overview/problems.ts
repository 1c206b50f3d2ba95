import {listLink, objectLink} from '../../app/links';
import {count} from '../../ui/format';
import type {Node} from '../object/fields';
import type {Findings} from './findings';
import {NODES, complaintOf} from './nodes';
import {unreadyLink, type Unready, type WorkloadKind} from './workloads';

export interface Problem {
  tone: 'warn' | 'bad';
  title: string;
  /** Kubernetes' own word for it. */
  reason?: string;
  detail?: string;
  href: string;
  /** The text of the link. */
  action: string;
}

/** More nodes with the same complaint are one problem. */
const NODES_NAMED_MAX = 3;

const NODE_STATES = new Map([['NotReady', 'not ready'], ['MachineLost', 'lost'], ['Fenced', 'fenced']]);
const POD_PHRASES = new Map([
  ['Unschedulable', 'is pending'], ['Pending', 'is pending'], ['CrashLoopBackOff', 'keeps crashing'],
  ['ErrImagePull', 'cannot pull its image'], ['ImagePullBackOff', 'cannot pull its image'],
  ['NotReady', 'is not ready'], ['Terminating', 'is stuck terminating'], ['Evicted', 'was evicted'],
]);
const ACTIONS = new Map([['Unschedulable', 'See why'], ['CrashLoopBackOff', 'See logs']]);

export function memberProblems({health, problems}: Findings): Problem[] {
  return problems.map((sentence, index) => {
    // The server's sentences state the problem, and after a colon or a semicolon its cause and remedy.
    const [, title = sentence, rest = ''] = /^(.*?)[:;] (.*)$/s.exec(sentence) ?? [];
    return {
      tone: health === 'down' && index === 0 ? 'bad' : 'warn', title,
      detail: rest.charAt(0).toUpperCase() + rest.slice(1), href: '#members', action: 'See members',
    };
  });
}

export function nodeProblems(nodes: Node[]): Problem[] {
  const byReason = new Map<string, {name: string; message?: string}[]>();
  for (const node of nodes) {
    const complaint = complaintOf(node);
    if (complaint) {
      const others = byReason.get(complaint.reason) ?? [];
      others.push({name: node.metadata.name, message: complaint.message});
      byReason.set(complaint.reason, others);
    }
  }
  return [...byReason].flatMap(([reason, affected]): Problem[] => {
    const state = NODE_STATES.get(reason) ?? 'short of resources';
    if (affected.length <= NODES_NAMED_MAX) {
      return affected.map(({name, message}) => ({
        tone: 'warn', title: `Node ${name} is ${state}`, reason, detail: message,
        href: objectLink(NODES, undefined, name), action: 'See node',
      }));
    }
    const names = affected.slice(0, NODES_NAMED_MAX).map(({name}) => name).join(', ');
    return [{
      tone: 'warn', title: `${count(affected.length, 'node')} are ${state}`, reason,
      detail: `${names} and ${affected.length - NODES_NAMED_MAX} more.`, href: listLink(NODES), action: 'See nodes',
    }];
  });
}

export function workloadProblems(kinds: WorkloadKind[], namespace: string): Problem[] {
  return kinds.flatMap(kind => {
    const failing = kind.objects.filter(each => each.failing);
    const problems = failing.map((each): Problem => ({
      tone: 'warn', title: titleOf(kind, each, namespace), reason: each.reason, detail: each.message,
      href: unreadyLink(kind, each), action: ACTIONS.get(each.reason) ?? 'See details',
    }));
    const omitted = kind.failing - failing.reduce((sum, each) => sum + each.count, 0);
    return omitted > 0 ? [...problems, {
      tone: 'warn', title: `${count(omitted, `more ${kind.kind} is`, `more ${kind.kind}s are`)} failing`,
      href: listLink(kind, namespace), action: 'See all',
    }] : problems;
  });
}

function titleOf({kind}: WorkloadKind, object: Unready, namespace: string): string {
  const phrase = (kind === 'Pod' ? POD_PHRASES.get(object.reason) : undefined)
    ?? (kind === 'Job' || object.reason === 'Failed' ? 'has failed' : 'is failing');
  const others = object.count > 1 ? `, like ${count(object.count - 1, 'other replica')}` : '';
  return `${kind} ${namespace ? '' : `${object.namespace}/`}${object.name} ${phrase}${others}`;
}
