import {useCan} from '../../api/access';
import type {Loaded} from '../../api/load';
import {useOptionalRoute} from '../../api/optionalRoute';

export interface UpgradeStep {
  machine: {name: string; role: 'WITNESS' | 'SERVER' | 'NODE'};
  /** The version that it ran before. */
  from: string;
  state: 'STAGING' | 'STAGED' | 'INSTALLING' | 'DONE' | 'FAILED' | 'OFF' | 'MANUAL';
  note: string;
}

export interface Upgrade {
  version: string;
  /** None for a rollback. */
  packages: unknown[];
  /** In the order of installation. */
  steps: UpgradeStep[];
  /** Why the next server may not restart yet, or empty. */
  waitingFor: string;
  cancelled: boolean;
}

export type Phase = 'Running' | 'Waiting' | 'Complete' | 'Stopped' | 'Cancelled';

const PATH = '/keelson/v1/upgrade';

/** The running or last upgrade. The data is null if there is none, or the user may not see it. */
export function useUpgrade(): Loaded<Upgrade | null> {
  const mayRead = useCan({verb: 'get', path: PATH});
  const {data, error} = useOptionalRoute<Upgrade | {steps?: undefined}>(mayRead ? PATH : undefined, 3000);
  return mayRead === false ? {data: null} : {data: data && (data.steps ? data : null), error};
}

/** The same rules as in the server's Upgrade.phase(), which is not part of the response. */
export function phaseOf({cancelled, steps}: Upgrade): Phase {
  const has = (...states: UpgradeStep['state'][]): boolean => steps.some(({state}) => states.includes(state));
  if (cancelled || has('FAILED')) {
    return cancelled ? 'Cancelled' : 'Stopped';
  }
  return has('STAGING', 'STAGED', 'INSTALLING') ? 'Running' : has('OFF') ? 'Waiting' : 'Complete';
}

export function isOver(upgrade: Upgrade): boolean {
  return ['Complete', 'Cancelled'].includes(phaseOf(upgrade));
}

export function titleOf({packages, version}: Upgrade): string {
  return `${packages.length ? 'Upgrade' : 'Rollback'} to ${version}`;
}
