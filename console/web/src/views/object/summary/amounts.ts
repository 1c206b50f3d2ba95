// Requests and limits, in cores, bytes or pieces.
import {quantity} from '../../../api/quantity';
import {bytes, cores} from '../../../ui/format';
import type {Container, Pod, Resources} from '../fields';

/** Of a container, or the pod-level amount of a pod's spec. It is 0 if it is not set. */
export function amountOf({resources}: {resources?: Resources}, field: keyof Resources, resource: string): number {
  return quantity(resources?.[field]?.[resource]) ?? 0;
}

/** As the scheduler counts: init containers run one at a time, beside the sidecars that have started before them. */
export function reserved({spec = {}}: Pod, field: keyof Resources, resource: string): number {
  const of = (container: Container): number => amountOf(container, field, resource);
  let sidecars = 0;
  let peak = 0;
  for (const container of spec.initContainers ?? []) {
    peak = Math.max(peak, sidecars + of(container));
    sidecars += container.restartPolicy === 'Always' ? of(container) : 0;
  }
  const total = amountOf(spec, field, resource) || Math.max(peak, sidecars + sum((spec.containers ?? []).map(of)));
  return total === 0 && field === 'limits' ? 0 : total + (quantity(spec.overhead?.[resource]) ?? 0);
}

/** The most that running pods can use together. It is 0 if one of their containers has no limit. */
export function limitOf(pods: Pod[], resource: string): number {
  const limits = pods.flatMap(({spec = {}}) => amountOf(spec, 'limits', resource)
    || [...spec.containers ?? [], ...spec.initContainers?.filter(each => each.restartPolicy === 'Always') ?? []]
      .map(container => amountOf(container, 'limits', resource)));
  return limits.includes(0) ? 0 : sum(limits);
}

export function sum(numbers: number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** The resource may have the prefix that it has in a quota. */
export function formatAmount(resource: string, value: number): string {
  const name = resource.replace(/^(.*\/)?(requests|limits)\./, '');
  return name === 'cpu' ? cores(value)
    : /^(memory|(ephemeral-)?storage|hugepages-.*)$/.test(name) ? bytes(value) : value.toLocaleString('en');
}
