// The actions that need no input, and so apply to one object and to a selection alike.
import type {Access} from '../../../api/access';
import {request} from '../../../api/http';
import {controllerOf} from '../../../api/owners';
import {apiPath, withQuery} from '../../../api/paths';
import type {Kind, KubeObject, Metadata} from '../../../api/types';
import {idOf, type Workload} from '../fields';
import {patch, remove, reread} from './patch';

export interface Operation {
  verb: string;
  /** The state of an object afterwards, such as "Cordoned". */
  done: string;
  needs: (kind: Kind, namespace?: string, name?: string) => Access;
  /** Sentences that fit any number of objects. */
  effects: (object: KubeObject) => string[];
  /** Whether it would change nothing. */
  isNeedless?: (object: KubeObject) => boolean;
  /** Why it cannot be done now. */
  obstacle?: (object: KubeObject) => string | undefined;
  run: (kind: Kind, object: KubeObject) => Promise<unknown>;
}

interface CronJob extends KubeObject {
  spec: {jobTemplate: {metadata?: Partial<Metadata>; spec?: object}};
}

export const ROLLED_OUT = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];
export const PAUSED = 'Its rollout is paused. Set spec.paused to false first.';

const JOBS = {group: 'batch', version: 'v1', resource: 'jobs'};
const STRATEGIES: Record<string, string> = {
  OnDelete: 'With the strategy OnDelete, each pod is replaced only when you delete it.',
  Recreate: 'With the strategy Recreate, all pods stop before the new ones start.',
};

export const DELETE: Operation = {
  verb: 'Delete', done: 'Deleted', needs: own('delete'), run: remove,
  effects(object) {
    const controller = controllerOf(object);
    return ['Objects are deleted with those that they own.',
      ...controller ? [`The controlling ${controller.kind} may create a replacement.`] : []];
  },
};

const RESTART: Operation = {
  verb: 'Restart', done: 'Restarting', needs: own('patch'),
  obstacle: object => (object as Workload).spec?.paused ? PAUSED : undefined,
  effects(object) {
    const {spec} = object as Workload;
    return [STRATEGIES[(spec?.strategy ?? spec?.updateStrategy)?.type ?? ''] ?? 'A rolling update replaces the pods.'];
  },
  run(kind, object) {
    const annotations = {'kubectl.kubernetes.io/restartedAt': new Date().toISOString()};
    return patch(kind, object, {type: 'merge', body: {spec: {template: {metadata: {annotations}}}}});
  },
};

const OF_NODES: Operation[] = [{
  verb: 'Cordon', done: 'Cordoned', ...setting('unschedulable', true),
  effects: () => ['No new pods are scheduled on a cordoned node. The pods that it has keep running.'],
}, {
  verb: 'Uncordon', done: 'Uncordoned', ...setting('unschedulable', false),
  effects: () => ['New pods can be scheduled there again.'],
}];

const OF_CRON_JOBS: Operation[] = [{
  verb: 'Run now', done: 'Started', needs: (_, namespace) => ({verb: 'create', ...JOBS, namespace}), run: createJob,
  effects: () => ['A Job starts now, even if its CronJob is suspended or has a running Job.'],
}, {
  verb: 'Suspend', done: 'Suspended', ...setting('suspend', true),
  effects: () => ['No new Jobs are scheduled. Running Jobs continue.'],
}, {
  verb: 'Resume', done: 'Resumed', ...setting('suspend', false),
  effects: () => ['Jobs are scheduled again. If a run was missed, it may start at once.'],
}];

export function operationsFor(kind: Kind): Operation[] {
  const id = idOf(kind);
  return [
    ...ROLLED_OUT.includes(id) ? [RESTART] : [],
    ...id === 'nodes' ? OF_NODES : [],
    ...id === 'cronjobs.batch' ? OF_CRON_JOBS : [],
    ...kind.verbs.includes('delete') ? [DELETE] : [],
  ];
}

/** "Cordon 2 Nodes?", "Run CronJob report now?" */
export function questionOf({verb}: Operation, subject: string): string {
  return `${verb.split(' ').toSpliced(1, 0, subject).join(' ')}?`;
}

function own(verb: string): Operation['needs'] {
  return ({group, resource}, namespace, name) => ({verb, group, resource, namespace, name});
}

function setting(field: string, value: boolean): Pick<Operation, 'needs' | 'isNeedless' | 'run'> {
  return {
    needs: own('patch'),
    isNeedless: ({spec}) => ((spec as Record<string, unknown> | undefined)?.[field] ?? false) === value,
    run: (kind, object) => patch(kind, object, {type: 'merge', body: {spec: {[field]: value}}}),
  };
}

/** The same Job as that of kubectl create job --from. */
async function createJob(kind: Kind, seen: KubeObject): Promise<unknown> {
  const {metadata: {namespace, name, uid}, spec: {jobTemplate}} = await reread(kind, seen) as CronJob;
  const metadata = {
    // With the server's suffix, the name has to fit the 63 characters of a label.
    generateName: `${name.slice(0, 50).replace(/\.$/, '')}-manual-`,
    labels: jobTemplate.metadata?.labels,
    annotations: {'cronjob.kubernetes.io/instantiate': 'manual', ...jobTemplate.metadata?.annotations},
    ownerReferences: [{apiVersion: 'batch/v1', kind: 'CronJob', name, uid, controller: true}],
  };
  return request(withQuery(apiPath(JOBS, namespace), {fieldManager: 'keelson-console'}),
    {method: 'POST', body: {apiVersion: 'batch/v1', kind: 'Job', metadata, spec: jobTemplate.spec}});
}
