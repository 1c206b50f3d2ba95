import type {ComponentType} from 'preact';
import {useAllowed, type Access} from '../../../api/access';
import {lazy} from '../../../ui/lazy';
import {idOf} from '../fields';
import type {DialogProps, ObjectTabProps} from '../props';
import {Delete, Scale, dialogOf} from './dialogs';
import {DELETE, ROLLED_OUT, operationsFor} from './operations';

export interface Action {
  label: string;
  /** It is shown if the user has all of these. */
  needs: Access[];
  Dialog: ComponentType<DialogProps>;
}

const RollBack = lazy(() => import('./RollBack'));
const Drain = lazy(() => import('./Drain'));

/** The actions that apply to an object and that the user may perform; undefined until they are known. */
export function useActions(props: ObjectTabProps): Action[] | undefined {
  const actions = actionsFor(props);
  const granted = useAllowed(actions.flatMap(action => action.needs), access => access);
  return granted && actions.filter(action => action.needs.every(access => granted.includes(access)));
}

function actionsFor({kind, object}: ObjectTabProps): Action[] {
  const {name, namespace} = object.metadata;
  const own = (verb: string, subresource?: string): Access =>
    ({verb, group: kind.group, resource: kind.resource, subresource, namespace, name});
  const actions: Action[] = [];
  if (kind.subresources.includes('scale')) {
    actions.push({label: 'Scale', needs: [own('get', 'scale'), own('patch', 'scale')], Dialog: Scale});
  }
  actions.push(...operationsFor(kind).filter(each => each !== DELETE && !each.isNeedless?.(object))
    .map(each => ({label: each.verb, needs: [each.needs(kind, namespace, name)], Dialog: dialogOf(each)})));
  if (ROLLED_OUT.includes(idOf(kind))) {
    const resource = kind.resource === 'deployments' ? 'replicasets' : 'controllerrevisions';
    const revisions = {verb: 'list', group: 'apps', resource, namespace};
    actions.push({label: 'Roll back', needs: [own('patch'), revisions], Dialog: RollBack});
  }
  if (idOf(kind) === 'nodes') {
    const pods = {group: '', resource: 'pods'};
    const evictions = [{verb: 'list', ...pods}, {verb: 'create', ...pods, subresource: 'eviction'}];
    actions.push({label: 'Drain', needs: [own('patch'), ...evictions], Dialog: Drain});
  }
  if (kind.verbs.includes('delete')) {
    actions.push({label: 'Delete', needs: [own('delete')], Dialog: Delete});
  }
  return actions;
}
