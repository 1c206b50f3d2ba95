// What a NetworkPolicy allows, in sentences.
import type {Selector} from '../fields';
import {selected} from './selectorWords';

interface Peer {
  podSelector?: Selector;
  namespaceSelector?: Selector;
  ipBlock?: {cidr: string; except?: string[]};
}

interface Port {
  protocol?: string;
  port?: number | string;
  endPort?: number;
}

interface Rule {
  from?: Peer[];
  to?: Peer[];
  ports?: Port[];
}

export interface PolicySpec {
  podSelector?: Selector;
  /** The server fills it in. */
  policyTypes?: string[];
  ingress?: Rule[];
  egress?: Rule[];
}

const DIRECTIONS = {
  Ingress: {field: 'ingress', peers: 'from', start: 'From', verb: 'accept', adjective: 'incoming'},
  Egress: {field: 'egress', peers: 'to', start: 'To', verb: 'may open', adjective: 'outgoing'},
} as const;

export type Direction = keyof typeof DIRECTIONS;

/** Policies only add to each other, so no sentence may claim that a connection is denied. */
export function effectOf(spec: PolicySpec, direction: Direction): {effect: string; allowed: string[]} {
  const {field, peers, start, verb, adjective} = DIRECTIONS[direction];
  const rules = spec[field] ?? [];
  if (!spec.policyTypes?.includes(direction)) {
    const ignored = rules.length > 0 ? ` Its ${field} rules are ignored, because policyTypes lacks ${direction}.` : '';
    return {effect: `This policy does not affect ${adjective} connections.${ignored}`, allowed: []};
  }
  if (rules.length === 0) {
    return {effect: `The selected pods ${verb} no connections, except those that other policies allow.`, allowed: []};
  }
  if (rules.some(rule => !rule[peers]?.length && !rule.ports?.length)) {
    return {effect: `The selected pods ${verb} all connections. No other NetworkPolicy restricts that.`, allowed: []};
  }
  return {
    effect: `The selected pods ${verb} only these connections, and those that other policies allow:`,
    allowed: rules.flatMap(({[peers]: listed = [], ports = []}) => (listed.length ? listed.map(peer) : ['anywhere'])
      .map(who => `${start} ${who}, on ${ports.map(port).join(' or ') || 'any port'}.`)),
  };
}

function peer({podSelector, namespaceSelector, ipBlock}: Peer): string {
  if (ipBlock) {
    return `addresses in ${ipBlock.cidr}${ipBlock.except?.length ? ` except ${ipBlock.except.join(' and ')}` : ''}`;
  }
  return `${selected('pods', podSelector)} in ${namespaceSelector ? namespaces(namespaceSelector) : 'this namespace'}`;
}

function namespaces(selector: Selector): string {
  const {'kubernetes.io/metadata.name': name, ...others} = selector.matchLabels ?? {};
  return name && Object.keys(others).length === 0 && !selector.matchExpressions?.length
    ? `the namespace ${name}` : selected('namespaces', selector);
}

function port({protocol = 'TCP', port: first, endPort}: Port): string {
  if (typeof first === 'string') {
    return `the ${protocol} port named ${first}`;
  }
  return !first ? `any ${protocol} port` : `${protocol} ${endPort ? `ports ${first} to ${endPort}` : `port ${first}`}`;
}
