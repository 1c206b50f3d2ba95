import {serverNow} from '../../api/clock';
import {request} from '../../api/http';
import type {Loaded} from '../../api/load';
import {useOptionalRoute} from '../../api/optionalRoute';
import {withQuery} from '../../api/paths';
import type {Diagnosis} from '../findings/findings';

interface Unready {
  namespace: string;
  name: string;
  /** Otherwise it is only starting or rolling out. */
  failing: boolean;
  reason: string;
  message: string;
}

export interface WorkloadKind {
  group: string;
  resource: string;
  kind: string;
  total: number;
  /** Includes those that fail. */
  notReady: number;
  failing: number;
  objects: Unready[];
}

export interface Workloads {
  /** The kinds that the user may list. */
  kinds: WorkloadKind[];
  /** A separate API server and earlier releases have none. */
  diagnosis?: Diagnosis;
  /** The time of the response in milliseconds. */
  received: number;
}

export function useWorkloads(namespace: string): Loaded<Workloads | null> {
  return useOptionalRoute(withQuery('/keelson/v1/workloads', {namespace}), 2000, async (path, signal) =>
    ({...await request<Omit<Workloads, 'received'>>(path, {signal}), received: serverNow()}));
}
