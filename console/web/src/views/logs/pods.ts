import type {KubeObject} from '../../api/types';

interface State {
  running?: object;
  terminated?: object;
}

interface Container {
  name: string;
  restartCount?: number;
  state?: State;
  lastState?: State;
}

export interface Pod extends KubeObject {
  spec?: Partial<Record<'containers' | 'initContainers' | 'ephemeralContainers', Container[]>>;
  status?: Partial<Record<'containerStatuses' | 'initContainerStatuses' | 'ephemeralContainerStatuses', Container[]>>;
}

/** All containers of a pod, with their status if they have one. */
export function containersOf({spec = {}, status = {}}: Pod): Container[] {
  const statuses = [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses].flat();
  return [spec.containers, spec.initContainers, spec.ephemeralContainers].flatMap(each => each ?? [])
    .map(({name}) => statuses.find(each => each?.name === name) ?? {name});
}
