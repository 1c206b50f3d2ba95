import {Shared, useShared} from '../ui/state';
import {adjustClock} from './clock';
import {request, send} from './http';

export interface Session {
  /** "store" if a plain etcd serves the console. */
  mode: 'cluster' | 'store';
  user: {name: string; groups?: string[]} | null;
  methods: ('token' | 'oidc' | 'password')[];
  /** The console's URL on each server. */
  servers?: string[];
  /** The time of a cluster's server, for a user who is logged in. */
  time?: string;
}

export type Credentials = {ticket: string} | {token: string} | {name: string; password: string};

const PATH = '/ui/session';
const session = new Shared<Session>({mode: 'cluster', user: null, methods: []});

export function useSession(): Session {
  return useShared(session);
}

export async function checkSession(signal?: AbortSignal): Promise<Session> {
  return keep(Date.now(), await request<Session>(PATH, {signal}));
}

export async function logIn(credentials: Credentials): Promise<Session> {
  return keep(Date.now(), await request<Session>(PATH, {method: 'POST', body: credentials}));
}

export async function logOut(): Promise<void> {
  await send(PATH, {method: 'DELETE'});
  location.assign('/ui/');
}

let lastUser: string | undefined;

function keep(sent: number, next: Session): Session {
  if (next.time) {
    adjustClock(next.time, sent);
  }
  if (next.user && lastUser !== undefined && next.user.name !== lastUser) {
    location.reload(); // Nothing that was loaded with the other user's permissions may remain.
  }
  lastUser = next.user?.name ?? lastUser;
  session.value = next;
  return next;
}
