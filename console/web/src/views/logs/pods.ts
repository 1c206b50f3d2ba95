import type {ContainerStatus, Pod} from '../object/fields';

/** All containers of a pod, with their status if they have one. */
export function containersOf({spec = {}, status = {}}: Pod): ContainerStatus[] {
  const statuses = [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses].flat();
  return [spec.containers, spec.initContainers, spec.ephemeralContainers].flatMap(each => each ?? [])
    .map(({name}) => statuses.find(each => each?.name === name) ?? {name});
}
