import {useMemo} from 'preact/hooks';
import type {Kind} from '../../api/types';
import {useDiagnosis, type Finding, type Reference} from '../findings/findings';

interface RowFindings {
  /** By the key of the row. */
  findings: Map<string, Finding>;
  /** Why a row without a finding may have a problem all the same, or "". */
  gap: string;
}

const PERIOD = 10_000;

export function useRowFindings(kind: Kind, namespace: string): RowFindings {
  const {data, error} = useDiagnosis(kind.resource === 'events' ? undefined : namespace, undefined, PERIOD);
  const findings = useMemo(() => byRow(kind, data?.findings ?? []), [data]);
  const isCut = data?.more || [...findings.values()].some(({relatedOmitted}) => relatedOmitted && kind.kind === 'Pod');
  const gaps = [error?.message, ...data?.failed ?? [], isCut && 'There are more than the server lists at once.'];
  return {findings, gap: gaps.filter(Boolean).join(' ')};
}

/** The gravest finding of each row, or else the gravest that involves it, with the name of the object that has it. */
function byRow({group, resource, namespaced}: Kind, findings: Finding[]): Map<string, Finding> {
  const entries = (objects: Reference[], finding: Finding): [string, Finding][] =>
    objects.filter(each => each.group === group && each.resource === resource)
      .map(({namespace, name}) => [`${namespace}/${name}`, finding]);
  // What a Service was meant to select is not broken, and neither is the node or the class that a finding names.
  const shared = findings.filter(({object}) => namespaced && object.resource !== 'services');
  return new Map([
    ...findings.flatMap(each => entries([each.object], each)),
    ...shared.flatMap(each =>
      entries(each.related, {...each, cause: `${each.object.kind} ${each.object.name}: ${each.cause}`})),
  ].reverse());
}
