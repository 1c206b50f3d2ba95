// How a change is described, wherever it is listed.
import './history.css';
import type {ComponentChildren, JSX} from 'preact';
import {ApiError} from '../../api/http';
import type {Loaded} from '../../api/load';
import type {Change} from '../../api/types';
import {Age} from '../../ui/Age';
import {Badge} from '../../ui/layout';
import {Async, Empty, Notice, type Tone} from '../../ui/states';
import type {Listing, Named} from './queries';

interface Description {
  label: string;
  /** Followed by "by" and the user. */
  verb: string;
  tone: Tone;
}

const OPERATIONS: Record<Change['operation'], Description> = {
  create: {label: 'Created', verb: 'created', tone: 'good'},
  update: {label: 'Updated', verb: 'updated', tone: 'info'},
  delete: {label: 'Deleted', verb: 'deleted', tone: 'bad'},
  existing: {label: 'Existing', verb: 'kept', tone: 'neutral'},
};
const SUBRESOURCES = new Map<string | undefined, Description>([
  ['scale', {label: 'Scaled', verb: 'scaled', tone: 'info'}],
  ['binding', {label: 'Scheduled', verb: 'scheduled', tone: 'info'}],
  ['status', {label: 'Status', verb: 'status updated', tone: 'neutral'}],
]);
/** The author of such an update may not be the one who has deleted the object. */
const TERMINATING: Description = {label: 'Terminating', verb: 'terminating, updated', tone: 'warn'};
const CONTROLLERS = /^system:(apiserver$|kube-|node:|serviceaccount:kube-system:)/;

/** Whether the control plane or a node made the change. */
export function isByController({user}: Change): boolean {
  return !user || CONTROLLERS.test(user);
}

/** Whether the change requests or completes a deletion. */
export function isDeletion({operation, deletionRequested}: Change): boolean {
  return operation === 'delete' || deletionRequested === true;
}

/** Whether it only completes a deletion whose request is a change of its own. */
export function isCompletion({cause, uid}: Change): boolean {
  return cause?.uid === uid;
}

export function objectKey({group, resource, namespace, name}: Named): string {
  return `${group}/${resource}/${namespace}/${name}`;
}

export function matches(change: Change, search: string): boolean {
  const {kind, namespace, name, user = '', cause} = change;
  const text = `${kind} ${namespace}/${name} ${user} ${cause?.user ?? ''}`.toLowerCase();
  return search.toLowerCase().split(/\s+/).every(word => text.includes(word));
}

/** The local time, with the date unless it is today. */
export function clockTime(time: string | number): string {
  const date = new Date(time);
  return date.toDateString() === new Date().toDateString() ? date.toLocaleTimeString() : date.toLocaleString();
}

/** The time of a version that was not recorded is only a lower bound, so it is not shown. */
export function revisionAndTime({revision, time, operation}: Change): string {
  return operation === 'existing' ? revision : `${revision} of ${clockTime(time)}`;
}

export function When({change}: {change: Change}): JSX.Element | null {
  return change.operation === 'existing' ? null : <Age time={change.time} suffix=" ago" />;
}

export function describe({operation, subresource, terminating, deletionRequested}: Change): Description {
  if (deletionRequested) {
    return OPERATIONS.delete;
  }
  if (operation !== 'update') {
    return OPERATIONS[operation];
  }
  return terminating ? TERMINATING : SUBRESOURCES.get(subresource) ?? OPERATIONS.update;
}

/** Other prefixes stay, so that a service account cannot look like a controller or a node. */
export function shortName(user: string): string {
  return user.replace(/^system:serviceaccount:kube-system:/, '');
}

function toolName(manager: string): string {
  return manager === 'kubectl-client-side-apply' ? 'kubectl-apply' : manager;
}

export function Operation({change}: {change: Change}): JSX.Element {
  const {label, tone} = describe(change);
  return <Badge tone={tone}>{label}</Badge>;
}

/** A consequence is attributed to the user who caused it, not to the controller that carried it out. */
export function Author({change}: {change: Change}): JSX.Element {
  const {cause} = change;
  const {user, manager} = cause ?? change;
  return user
    ? <span class="author" title={user}>
      {shortName(user)}
      {cause && !isCompletion(change) ? <span class="muted">, along with {cause.kind} {cause.name}</span>
        : manager && !isByController(change) && <span class="muted"> with {toolName(manager)}</span>}
    </span>
    : <span class="muted">Author not recorded</span>;
}

export function Reach({since}: {since: string}): JSX.Element {
  return <p class="muted small">
    The history reaches back to {clockTime(since)} (<Age time={since} suffix=" ago" />).
  </p>;
}

interface Props {
  of: Loaded<Listing>;
  children: (listing: Listing) => ComponentChildren;
}

/** Like Async, but it explains a server that keeps no history, and a list that the user may not see. */
export function WithHistory({of, children}: Props): JSX.Element {
  if (of.data?.forbidden) {
    return <Notice tone="warn" title="You do not have permission">
      You see the changes of the objects that you may list, and here you may list none. Choose another namespace.
    </Notice>;
  }
  return of.error instanceof ApiError && of.error.status === 404
    ? <div class="card"><Empty title="This server keeps no history">
      To record changes from now on, restart each server with <code>--history-retention</code> and{' '}
      <code>--history-max-bytes</code> greater than 0, or without these flags.
    </Empty></div>
    : <Async of={of}>{children}</Async>;
}
