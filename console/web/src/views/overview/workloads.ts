import type {Loaded} from '../../api/load';
import {withQuery} from '../../api/paths';
import {objectLink} from '../../app/links';
import {useOptionalRoute} from './optionalRoute';

export interface Unready {
  namespace: string;
  name: string;
  /** Pods of one controller that have the same reason are listed once. */
  count: number;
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

const TABS: Record<string, string> = {
  Unschedulable: 'why', SchedulingGated: 'why', SchedulerError: 'why', CrashLoopBackOff: 'logs',
};

/** The kinds that the user may list. */
export function useWorkloads(namespace: string): Loaded<WorkloadKind[] | null> {
  const {data, error} =
    useOptionalRoute<{kinds: WorkloadKind[]}>(withQuery('/keelson/v1/workloads', {namespace}), 2000);
  return {data: data && data.kinds, error};
}

/** Leads to the tab that explains the reason. */
export function unreadyLink(kind: WorkloadKind, {namespace, name, reason}: Unready): string {
  return objectLink(kind, namespace, name, {tab: Object.hasOwn(TABS, reason) ? TABS[reason] : undefined});
}
