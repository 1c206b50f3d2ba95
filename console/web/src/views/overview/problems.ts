// The problems that are not findings of the server's diagnosis.
import {objectLink} from '../../app/links';
import type {Problem} from '../findings/ProblemRow';
import type {Node} from '../object/fields';
import {NODES, complaintOf} from './nodes';
import type {Status} from './status';
import {phaseOf, titleOf, type Upgrade} from './upgrade';
import type {WorkloadKind} from './workloads';

export function memberProblems({health, problems}: Status): Problem[] {
  return problems.map((sentence, index) => {
    // The server's sentences state the problem, and after a colon or a semicolon its cause and remedy.
    const [, title = sentence, rest = ''] = /^(.*?)[:;] (.*)$/s.exec(sentence) ?? [];
    return {
      tone: health === 'down' && index === 0 ? 'bad' : 'warn', title,
      cause: rest.charAt(0).toUpperCase() + rest.slice(1), link: {href: '#members', label: 'See members'},
    };
  });
}

export function upgradeProblems(upgrade: Upgrade): Problem[] {
  const failed = upgrade.steps.find(({state}) => state === 'FAILED');
  return failed && phaseOf(upgrade) === 'Stopped' ? [{
    tone: 'warn', title: `${titleOf(upgrade)} has stopped`, cause: `${failed.machine.name}: ${failed.note}`,
    link: {href: '#upgrade', label: 'See machines'},
  }] : [];
}

/** For a server without a diagnosis: what nodes and workloads report about themselves. */
export function reportedProblems(nodes: Node[], kinds: WorkloadKind[]): Problem[] {
  const label = 'See details';
  return [...nodes.flatMap((node): Problem[] => {
    const {name} = node.metadata;
    const complaint = complaintOf(node);
    return complaint ? [{
      tone: 'warn', title: `Node ${name}`, code: complaint.reason, cause: complaint.message,
      link: {href: objectLink(NODES, undefined, name), label},
    }] : [];
  }), ...kinds.flatMap(kind => kind.objects.filter(({failing}) => failing).map((each): Problem => ({
    tone: 'warn', title: `${kind.kind} ${each.namespace}/${each.name}`, code: each.reason, cause: each.message,
    link: {href: objectLink(kind, each.namespace, each.name), label},
  })))];
}
