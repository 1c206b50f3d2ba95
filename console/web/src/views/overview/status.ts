import {useCan} from '../../api/access';
import type {Loaded} from '../../api/load';
import {useOptionalRoute} from '../../api/optionalRoute';

export interface Member {
  name: string;
  id: string;
  role: 'leader' | 'follower' | 'learner' | 'witness';
  state: 'healthy' | 'unreachable' | 'no quorum' | 'lagging' | 'starting' | 'disk full';
  address: string;
  term: number | null;
  revision: number | null;
  /** In log entries. */
  lag: number | null;
  dbSizeBytes: number | null;
  quotaBytes: number | null;
}

/** The document of `keelson status -o json`. The server decides what is a problem. */
export interface Status {
  health: 'healthy' | 'degraded' | 'unknown' | 'down';
  problems: string[];
  /** The id of the member that serves this page. */
  self: string;
  quorum: boolean;
  failover?: 'fast' | 'kubernetes' | 'mixed';
  members: Member[];
  certificates: {owner: string; name: string; expires: string; daysLeft: number}[];
  alarms: {member: string; type: string}[];
  backups?: {server: string; intervalSeconds?: number; ageSeconds?: number}[];
}

const STATUS = '/keelson/v1/status';

/** The data is null if the user may not see members, or the server has none. */
export function useStatus(): Loaded<Status | null> {
  const mayRead = useCan({verb: 'get', path: STATUS});
  const loaded = useOptionalRoute<Status>(mayRead ? `${STATUS}?findings=true` : undefined, 1500);
  return mayRead === false ? {data: null} : loaded;
}

export function roleOf({role, state}: Member): Member['role'] | 'unreachable' {
  return state === 'unreachable' ? state : role;
}

export function leaderOf({members}: Status): Member | undefined {
  return members.find(member => roleOf(member) === 'leader');
}
