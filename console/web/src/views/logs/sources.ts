import type {Pod} from '../object/fields';
import {containersOf} from './pods';

/** The log of one container. */
export interface Source {
  key: string;
  pod: string;
  container: string;
  isRunning: boolean;
  /** Changes when the container starts or exits. */
  state: string;
}

/** The containers that have a log: the running ones first, and of those the newest. "" selects all containers. */
export function sourcesOf(pods: Pod[], container: string, previous: boolean): Source[] {
  const created = (pod: Pod): string => pod.metadata.creationTimestamp ?? '';
  return pods.toSorted((a, b) => created(b).localeCompare(created(a)))
    .flatMap(pod => containersOf(pod)
      .filter(({name}) => !container || name === container)
      .filter(({state, lastState}) => lastState?.terminated || (!previous && (state?.running || state?.terminated)))
      .map(({name, state, restartCount}) => ({
        key: `${pod.metadata.uid}/${name}`,
        pod: pod.metadata.name,
        container: name,
        isRunning: !previous && state?.running !== undefined,
        state: `${restartCount} ${Object.keys(state ?? {})}`,
      })))
    .sort((a, b) => Number(b.isRunning) - Number(a.isRunning));
}
