import type {ComponentType} from 'preact';
import type {Access} from '../../../api/access';
import {lazy} from '../../../ui/lazy';
import {idOf, type Node} from '../fields';
import type {DialogProps, ObjectTabProps} from '../props';
import {Cordon, Delete, Restart, Scale} from './dialogs';

export interface Action {
  label: string;
  /** It is shown if the user has all of these. */
  needs: Access[];
  Dialog: ComponentType<DialogProps>;
}

const ROLLED_OUT = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];
const RollBack = lazy(() => import('./RollBack'));
const Drain = lazy(() => import('./Drain'));

/** The actions that apply to an object, whatever the user's permissions. */
export function actionsFor({kind, object}: ObjectTabProps): Action[] {
  const {name, namespace} = object.metadata;
  const own = (verb: string, subresource?: string): Access =>
    ({verb, group: kind.group, resource: kind.resource, subresource, namespace, name});
  const actions: Action[] = [];
  if (kind.subresources.includes('scale')) {
    actions.push({label: 'Scale', needs: [own('get', 'scale'), own('patch', 'scale')], Dialog: Scale});
  }
  if (ROLLED_OUT.includes(idOf(kind))) {
    const resource = kind.resource === 'deployments' ? 'replicasets' : 'controllerrevisions';
    const revisions = {verb: 'list', group: 'apps', resource, namespace};
    actions.push(
      {label: 'Restart', needs: [own('patch')], Dialog: Restart},
      {label: 'Roll back', needs: [own('patch'), revisions], Dialog: RollBack});
  }
  if (idOf(kind) === 'nodes') {
    const pods = {group: '', resource: 'pods'};
    const evictions = [{verb: 'list', ...pods}, {verb: 'create', ...pods, subresource: 'eviction'}];
    actions.push(
      {label: (object as Node).spec?.unschedulable ? 'Uncordon' : 'Cordon', needs: [own('patch')], Dialog: Cordon},
      {label: 'Drain', needs: [own('patch'), ...evictions], Dialog: Drain});
  }
  if (kind.verbs.includes('delete')) {
    actions.push({label: 'Delete', needs: [own('delete')], Dialog: Delete});
  }
  return actions;
}
