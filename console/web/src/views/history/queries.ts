import {request} from '../../api/http';
import {withQuery} from '../../api/paths';
import type {Change, KubeObject} from '../../api/types';
import {read} from '../yaml/objects';

export type Named = Pick<Change, 'group' | 'resource' | 'name'> & {namespace?: string};

export interface Listing {
  /** Newest first. */
  items: Change[];
  /** True if the server has cut the list. */
  more: boolean;
  /** The history is complete from this time. */
  since: string;
  /** True if the user may list nothing there. */
  forbidden?: boolean;
}

const PATH = '/keelson/v1/history';
const MOST_CHANGES = 2000;
/** Selects the present, whatever the clocks of the browser and the server say. */
export const PRESENT = '9999-01-01T00:00:00Z';

async function list<F extends string>(field: F, url: string, signal: AbortSignal): Promise<Listing> {
  const body = await request<Record<F, Change[]> & Omit<Listing, 'items'>>(url, {signal});
  return {items: body[field], more: body.more, since: body.since, forbidden: body.forbidden};
}

export function versionsOf({group, resource, namespace, name}: Named, signal: AbortSignal): Promise<Listing> {
  return list('versions', withQuery(`${PATH}/versions`, {group, resource, namespace, name}), signal);
}

export function recentChanges(namespace: string, minutes: number, signal: AbortSignal): Promise<Listing> {
  const seconds = minutes * 60;
  return list('changes', withQuery(`${PATH}/changes`, {namespace, seconds, limit: MOST_CHANGES}), signal);
}

export function stateAt(namespace: string, time: string, signal: AbortSignal): Promise<Listing> {
  return list('objects', withQuery(`${PATH}/state`, {namespace, time}), signal);
}

/** For a deletion, the object's last state. */
export function objectAt(version: Change, signal: AbortSignal): Promise<KubeObject> {
  const {group, resource, namespace, name, revision} = version;
  return read(withQuery(`${PATH}/object`, {group, resource, namespace, name, revision}), signal);
}
