import {Shared, useShared} from '../ui/state';
import {request} from './http';
import type {Kind} from './types';

interface Discovered {
  resource: string;
  responseKind?: {kind: string};
  scope: string;
  verbs?: string[];
  shortNames?: string[];
  subresources?: {subresource: string}[];
}

interface Discovery {
  items: {metadata: {name?: string}; versions: {version: string; resources?: Discovered[]}[]}[];
}

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Loaded before any view is shown, and again from time to time for new custom resources. */
const kinds = new Shared<Kind[]>([]);

export async function discover(signal?: AbortSignal): Promise<Kind[]> {
  const documents = await Promise.all(
    ['/api', '/apis'].map(path => request<Discovery>(path, {accept: AGGREGATED, signal})));
  const found = new Map<string, Kind>();
  for (const {metadata: {name: group = ''}, versions} of documents.flatMap(document => document.items)) {
    for (const {version, resources = []} of versions) { // in the order of preference
      for (const {resource, responseKind, scope, verbs = [], shortNames = [], subresources = []} of resources) {
        if (responseKind && !found.has(`${group}/${resource}`)) {
          found.set(`${group}/${resource}`, {
            group, version, resource, kind: responseKind.kind, namespaced: scope === 'Namespaced', verbs, shortNames,
            subresources: subresources.map(each => each.subresource),
          });
        }
      }
    }
  }
  if (JSON.stringify([...found.values()]) !== JSON.stringify(kinds.value)) {
    kinds.value = [...found.values()];
  }
  return kinds.value;
}

export function useKinds(): Kind[] {
  return useShared(kinds);
}

export function kindOfResource(group: string, resource: string): Kind | undefined {
  return kinds.value.find(each => each.group === group && each.resource === resource);
}

/** The kind of an object or a reference, in the preferred version of its group. */
export function kindOf({apiVersion = 'v1', kind}: {apiVersion?: string; kind?: string}): Kind | undefined {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  return kinds.value.find(each => each.group === group && each.kind === kind);
}
