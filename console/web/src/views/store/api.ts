import {request} from '../../api/http';
import type {Bytes} from './bytes';
import type {Range} from './ranges';

export const ROUTES = '/keelson/v1/store/';

/** What the user may do. */
export interface StoreAccess {
  root: boolean;
  /** Whether the member serves the v2 API. */
  v2: boolean;
  /** False if RBAC allows only reads. */
  writes: boolean;
  readable: Range[];
  writable: Range[];
}

/** As the server sends it: in base64. */
export interface EncodedRange {
  from: string;
  to?: string;
}

/** As etcd's gateway sends it: bytes in base64, numbers as strings, and zero values left out. */
export interface EncodedKeyValue {
  key: string;
  value?: string;
  create_revision?: string;
  mod_revision: string;
  version?: string;
  lease?: string;
}

export interface KeyValue {
  key: Bytes;
  value: Bytes;
  createRevision: string;
  modRevision: string;
  version: number;
  lease?: string;
}

export function call<T>(route: string, body: object = {}, signal?: AbortSignal): Promise<T> {
  return request<T>(ROUTES + route, {method: 'POST', body, signal});
}

export function decodeRange({from, to}: EncodedRange): Range {
  return {from: atob(from), to: to === undefined ? undefined : atob(to)};
}

export async function loadAccess(writes: boolean, signal: AbortSignal): Promise<StoreAccess> {
  const {root, v2, readable, writable} = await call<
    {root: boolean; v2: boolean; readable: EncodedRange[]; writable: EncodedRange[]}>('read/access', {}, signal);
  return {root, v2, writes, readable: readable.map(decodeRange), writable: writes ? writable.map(decodeRange) : []};
}

/** The key at a revision, or now if that is empty; null if it did not exist. */
export async function getKey(key: Bytes, revision: string, signal: AbortSignal): Promise<KeyValue | null> {
  const query = {key: btoa(key), revision: revision || '0'};
  const {kvs} = await call<{kvs?: EncodedKeyValue[]}>('read/range', query, signal);
  const found = kvs?.[0];
  return found ? {
    key, value: atob(found.value ?? ''), createRevision: found.create_revision ?? '0', modRevision: found.mod_revision,
    version: Number(found.version), lease: found.lease,
  } : null;
}

/** Fails if the key has changed since it was read as `old`, or if it exists and `old` is missing. */
export function putKey(key: Bytes, value: Bytes, old?: KeyValue): Promise<void> {
  return changeIfUnchanged(key, old, {request_put: {key: btoa(key), value: btoa(value), ignore_lease: !!old}});
}

export function deleteKey(old: KeyValue): Promise<void> {
  return changeIfUnchanged(old.key, old, {request_delete_range: {key: btoa(old.key)}});
}

async function changeIfUnchanged(key: Bytes, old: KeyValue | undefined, operation: object): Promise<void> {
  const compare = [{key: btoa(key), target: 'MOD', result: 'EQUAL', mod_revision: old?.modRevision ?? '0'}];
  const {succeeded} = await call<{succeeded?: boolean}>('write/txn', {compare, success: [operation]});
  if (!succeeded) {
    throw new Error(old
      ? `Nothing was changed, because the key was changed or deleted after revision ${old.modRevision}. `
        + 'Close this dialog to see its current state.'
      : 'A key with this name already exists.');
  }
}

export function isCompacted(error: unknown): boolean {
  return error instanceof Error && error.message.includes('required revision has been compacted');
}

/** etcdctl shows the IDs of leases in hexadecimal. */
export function leaseName(id: string): string {
  return BigInt.asUintN(64, BigInt(id)).toString(16).padStart(16, '0');
}
