import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import type {Kind} from '../../api/types';
import {Age} from '../../ui/Age';
import {Notice} from '../../ui/states';
import {versionsOf} from '../history/queries';

/** Says of an object that does not exist only what the history knows. */
export function Absence({kind, name, namespace}: {kind: Kind; name: string; namespace?: string}): JSX.Element {
  const {data} = useLoad(signal => versionsOf({...kind, namespace, name}, signal), [namespace, name]);
  const last = data?.items[0];
  return <Notice tone="neutral" title={`This ${kind.kind} does not exist`}>
    {last && <>It was deleted{last.operation === 'delete' && <> <Age time={last.time} suffix=" ago" /></>}.</>}
    {data && !last && `The history has no record of it. Check the name${namespace ? ' and the namespace' : ''}.`}
  </Notice>;
}
