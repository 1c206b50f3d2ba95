import type {KubeObject, OwnerReference} from './types';

export function controllerOf(object: KubeObject | null): OwnerReference | undefined {
  return object?.metadata.ownerReferences?.find(owner => owner.controller);
}
