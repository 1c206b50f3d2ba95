import type {JSX} from 'preact';
import {kindOf} from '../../api/discovery';
import {find} from '../../api/live';
import {useLoad} from '../../api/load';
import {controllerOf} from '../../api/owners';
import {apiPath} from '../../api/paths';
import type {KubeObject} from '../../api/types';
import {objectLink} from '../../app/links';
import {Notice} from '../../ui/states';

/** Points to the object in which a lasting change is made: for a pod, its Deployment rather than its ReplicaSet. */
export function OwnerNotice({object, title}: {object: KubeObject; title?: string}): JSX.Element | null {
  const {namespace} = object.metadata;
  const direct = controllerOf(object);
  const {data: owner} = useLoad(async signal => {
    const kind = direct && kindOf(direct);
    const path = kind && apiPath(kind, kind.namespaced ? namespace : undefined, direct.name);
    // The user may not be allowed to read the owner.
    return path ? controllerOf(await find<KubeObject>(path, signal).catch(() => null)) ?? direct : undefined;
  }, [direct?.uid]);
  const kind = owner && kindOf(owner);
  if (!kind) {
    return null;
  }
  if (owner.kind === 'Node') {
    return <Notice tone="info" title={title}>
      This is a static pod. Edit its manifest file on the node {owner.name}.
    </Notice>;
  }
  return <Notice tone="info" title={title}>
    This {object.kind} has an owner, which can replace it or undo changes to it. For a lasting change,{' '}
    <a href={objectLink(kind, namespace, owner.name, {tab: 'yaml'})}>edit {owner.kind} {owner.name}</a>.
  </Notice>;
}
