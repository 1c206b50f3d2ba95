// When logs and a terminal are offered, as tabs and in the menu of a row.
import type {Access} from '../../api/access';
import {podSelector} from '../logs/selector';
import type {Pod} from './fields';
import type {ObjectTabProps} from './props';

export const LOGS = {
  id: 'logs', access: podAccess('get', 'log'),
  appliesTo: (props: ObjectTabProps): boolean => isPod(props) || podSelector(props.object) !== '',
};

export const TERMINAL = {
  id: 'terminal', access: podAccess('create', 'exec'),
  appliesTo: (props: ObjectTabProps): boolean => isPod(props) && (props.object as Pod).status?.phase === 'Running',
};

function isPod({kind}: ObjectTabProps): boolean {
  return kind.group === '' && kind.resource === 'pods';
}

function podAccess(verb: string, subresource: string): (props: ObjectTabProps) => Access {
  return props => {
    const {namespace, name} = props.object.metadata;
    return {verb, group: '', resource: 'pods', subresource, namespace, name: isPod(props) ? name : undefined};
  };
}
