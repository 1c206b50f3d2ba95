import type {Kind} from '../../api/types';

/** The plural of a kind with its capitals: "NetworkPolicies" from NetworkPolicy and networkpolicies. */
export function pluralOf({kind, resource}: Kind): string {
  const differs = [...kind].findIndex((letter, index) => letter.toLowerCase() !== resource[index]);
  const shared = differs < 0 ? kind.length : differs;
  // The resource of NodeMetrics is "nodes".
  return shared < kind.length - 1 ? kind : kind.slice(0, shared) + resource.slice(shared);
}

export function apiVersionOf({group, version}: Kind): string {
  return group ? `${group}/${version}` : version;
}
