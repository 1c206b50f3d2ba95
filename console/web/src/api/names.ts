import {request} from './http';
import {apiPath, withQuery} from './paths';
import type {KubeObject, Resource} from './types';

export interface Names {
  items: {name: string; namespace?: string}[];
  /** True if the limit has cut the list. */
  more: boolean;
}

const METADATA = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';

/** The names of the first objects of a resource. Only their metadata is transferred. */
export async function listNames(
  of: Resource, namespace: string | undefined, limit: number, signal: AbortSignal,
): Promise<Names> {
  const list = await request<{metadata?: {continue?: string}; items: KubeObject[] | null}>(
    withQuery(apiPath(of, namespace), {limit}), {signal, accept: METADATA});
  const items = (list.items ?? []).map(({metadata}) => ({name: metadata.name, namespace: metadata.namespace}));
  // An aggregated API may ignore the limit.
  return {items: items.slice(0, limit), more: Boolean(list.metadata?.continue) || items.length > limit};
}
