import type {JSX} from 'preact';
import {objectLink} from '../../../app/links';
import {Notice} from '../../../ui/states';
import {toneOfState} from '../../list/tones';
import {idOf, type Pod} from '../fields';
import type {ObjectTabProps} from '../props';

/** What a reader has to know first: why a pod does not run, or what holds up a deletion. */
export function Problems({kind, object}: ObjectTabProps): JSX.Element | null {
  const {name, namespace, deletionTimestamp, finalizers} = object.metadata;
  if (deletionTimestamp) {
    return <Notice tone="warn" title={`This ${kind.kind} is being deleted`}>
      {!!finalizers?.length && `It is waiting for these finalizers: ${finalizers.join(', ')}.`}
    </Notice>;
  }
  if (idOf(kind) !== 'pods') {
    return null;
  }
  const {spec, status = {}} = object as Pod;
  if (status.phase === 'Pending' && !spec?.nodeName) {
    const scheduled = status.conditions?.find(({type}) => type === 'PodScheduled');
    return <Notice tone="warn" title="This pod is pending: it has no node">
      <p>{scheduled?.message || 'No scheduler has considered it yet.'}</p>
      <a href={objectLink(kind, namespace, name, {tab: 'why'})}>See each node's verdict</a>
    </Notice>;
  }
  if (status.phase === 'Failed' && status.reason) {
    return <Notice tone="bad" title={`This pod has failed: ${status.reason}`}>{status.message}</Notice>;
  }
  const containers = [...status.initContainerStatuses ?? [], ...status.containerStatuses ?? []];
  return <>{containers.map(({name: container, state: {waiting: {reason = '', message = ''} = {}} = {}}) =>
    (message || toneOfState(reason) === 'bad') &&
      <Notice key={container} tone={toneOfState(reason)} title={`Container ${container} is waiting: ${reason}`}>
        {message}
      </Notice>)}</>;
}
