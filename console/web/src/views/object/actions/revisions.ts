import {request} from '../../../api/http';
import {apiPath, withQuery} from '../../../api/paths';
import type {Kind, KubeObject} from '../../../api/types';
import {podSelector} from '../../logs/selector';
import type {PodTemplate, Workload} from '../fields';
import type {Patch} from './patch';

export interface Revision {
  number: number;
  created?: string;
  cause?: string;
  template: PodTemplate;
  /** Makes this revision the current one. */
  patch: Patch;
}

interface ControllerRevision extends KubeObject {
  revision: number;
  data?: {spec?: {template?: PodTemplate}};
}

const REVISION = 'deployment.kubernetes.io/revision';
const CAUSE = 'kubernetes.io/change-cause';

/** A rollback keeps these annotations of the Deployment, and takes all others from the ReplicaSet. */
const KEPT = new Set([
  REVISION, 'kubectl.kubernetes.io/last-applied-configuration', 'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas', 'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]);

/** The revisions of a Deployment, StatefulSet or DaemonSet, the current one first. */
export async function loadRevisions(kind: Kind, workload: KubeObject, signal: AbortSignal): Promise<Revision[]> {
  const {namespace, uid} = workload.metadata;
  const isDeployment = kind.resource === 'deployments';
  const path = apiPath({...kind, resource: isDeployment ? 'replicasets' : 'controllerrevisions'}, namespace);
  const {items} = await request<{items: KubeObject[] | null}>(
    withQuery(path, {labelSelector: podSelector(workload)}), {signal});
  return (items ?? []).filter(item => item.metadata.ownerReferences?.some(each => each.controller && each.uid === uid))
    .map(item => ({
      created: item.metadata.creationTimestamp, cause: item.metadata.annotations?.[CAUSE],
      ...isDeployment ? ofReplicaSet(item as Workload, workload) : ofControllerRevision(item as ControllerRevision),
    })).sort((a, b) => b.number - a.number);
}

function ofReplicaSet({metadata, spec}: Workload, deployment: KubeObject): Revision {
  const template = structuredClone(spec?.template ?? {});
  delete template.metadata?.labels?.['pod-template-hash'];
  const annotations = Object.fromEntries([
    ...Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => KEPT.has(key)),
    ...Object.entries(metadata.annotations ?? {}).filter(([key]) => !KEPT.has(key)),
  ]);
  const body = [
    {op: 'replace', path: '/spec/template', value: template},
    {op: 'add', path: '/metadata/annotations', value: annotations},
  ];
  return {number: Number(metadata.annotations?.[REVISION] ?? 0), template, patch: {type: 'json', body}};
}

/** Its data is a patch that replaces the template. */
function ofControllerRevision({revision, data = {}}: ControllerRevision): Revision {
  const {metadata, spec} = data.spec?.template ?? {};
  return {number: revision, template: {metadata, spec}, patch: {type: 'strategic-merge', body: data}};
}
