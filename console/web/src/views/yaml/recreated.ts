// An object's content, without the fields that the cluster assigns to one instance.
import type {KubeObject, OwnerReference} from '../../api/types';
import {BOOKKEEPING, STATUS, fieldAt, withField, without, type Path} from './fields';

const metadata = (...names: string[]): Path[] => names.map(name => ['metadata', name]);
const spec = (...names: string[]): Path[] => names.map(name => ['spec', name]);
const annotations = (...names: string[]): Path[] => names.map(name => ['metadata', 'annotations', name]);

export const IDENTITY = [
  ...BOOKKEEPING, ...metadata('uid', 'creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds'),
];
const OWNERS = ['metadata', 'ownerReferences'];
const FINALIZERS = ['metadata', 'finalizers'];
const DELETION_FINALIZERS = ['foregroundDeletion', 'orphan'];
const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid']
  .flatMap(label => [['metadata', 'labels', label], ['spec', 'template', 'metadata', 'labels', label]]);

function assignedFields(object: KubeObject): Path[] {
  switch (`${object.apiVersion}/${object.kind}`) {
    case 'apps/v1/Deployment':
      return annotations('deployment.kubernetes.io/revision');
    case 'apps/v1/DaemonSet':
      return annotations('deprecated.daemonset.template.generation');
    case 'batch/v1/Job':
      return fieldAt(object, ['spec', 'manualSelector']) ? [] : [...spec('selector'), ...JOB_LABELS];
    case 'v1/Node':
      return spec('podCIDR', 'podCIDRs');
    case 'v1/PersistentVolume':
      return [['spec', 'claimRef', 'uid'], ['spec', 'claimRef', 'resourceVersion']];
    case 'v1/PersistentVolumeClaim':
      return [...isSetByClient(object, 'volumeName') && !isBoundByController(object) ? [] : spec('volumeName'),
        ...annotations('pv.kubernetes.io/bind-completed', 'pv.kubernetes.io/bound-by-controller',
          'volume.kubernetes.io/selected-node', 'volume.kubernetes.io/storage-provisioner',
          'volume.beta.kubernetes.io/storage-provisioner')];
    case 'v1/Pod':
      // Admission derives the priority and the overhead from classes, which an edit may change.
      return spec('ephemeralContainers', 'priority', 'preemptionPolicy', 'overhead',
        ...isSetByClient(object, 'nodeName') ? [] : ['nodeName']);
    case 'v1/Secret':
      return fieldAt(object, ['type']) === 'kubernetes.io/service-account-token'
        ? [['data', 'token'], ...annotations('kubernetes.io/service-account.uid')] : [];
    case 'v1/Service':
      return fieldAt(object, ['spec', 'clusterIP']) === 'None' || isSetByClient(object, 'clusterIP')
        ? [] : spec('clusterIP', 'clusterIPs');
    default:
      return [];
  }
}

function isSetByClient(object: KubeObject, specField: string): boolean {
  return (object.metadata.managedFields ?? [])
    .some(entry => fieldAt(entry, ['fieldsV1', 'f:spec', `f:${specField}`]) !== undefined);
}

function isBoundByController(claim: KubeObject): boolean {
  return claim.metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined;
}

/** The object that replaces a deleted one. `owners` are the owners that it keeps. */
export function recreated(old: KubeObject, owners: OwnerReference[], hasStatusSubresource: boolean): KubeObject {
  const finalizers = old.metadata.finalizers?.filter(name => !DELETION_FINALIZERS.includes(name));
  const fresh = without(old, [...IDENTITY, ...assignedFields(old), ...hasStatusSubresource ? [STATUS] : []]);
  return withField(withField(fresh, OWNERS, owners.length ? owners : undefined),
    FINALIZERS, finalizers?.length ? finalizers : undefined);
}
