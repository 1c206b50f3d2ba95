import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {request, send} from '../../../api/http';
import {useLoad} from '../../../api/load';
import {controllerOf} from '../../../api/owners';
import {apiPath} from '../../../api/paths';
import {Confirm} from '../../../ui/Confirm';
import {count} from '../../../ui/format';
import {Async, Notice} from '../../../ui/states';
import {toast} from '../../../ui/toasts';
import {idOf, type Node, type Workload} from '../fields';
import type {DialogProps} from '../props';
import {patch} from './patch';

const MOST_REPLICAS = 2 ** 31 - 1;

/** Deleting an object of these kinds deletes many others, so the user has to type its name. */
const CASCADES: Record<string, string> = {
  'namespaces': 'Everything in this namespace is deleted with it.',
  'customresourcedefinitions.apiextensions.k8s.io': 'All objects of this kind are deleted with it, in every namespace.',
};

export function Scale({kind, object, onClose}: DialogProps): JSX.Element {
  const {name, namespace} = object.metadata;
  const controller = controllerOf(object);
  const scale = useLoad(signal => request<Workload>(apiPath(kind, namespace, name, 'scale'), {signal}), []);
  const [typed, setTyped] = useState<string>();
  const current = scale.data?.spec?.replicas ?? 0;
  const wanted = typed ?? String(current);

  async function confirm(): Promise<void> {
    await patch(kind, object, {type: 'merge', body: {spec: {replicas: Number(wanted)}}}, 'scale');
    toast(`Scaled ${name} to ${count(Number(wanted), 'replica')}`);
  }

  return <Confirm title={`Scale ${kind.kind} ${name}?`} verb="Scale" disabled={!scale.data} onConfirm={confirm}
    onClose={onClose}>
    <Async of={scale}>{() => <label class="field">Replicas
      <input type="number" required min={0} max={MOST_REPLICAS} value={wanted} ref={focus}
        onInput={event => setTyped(event.currentTarget.value)} />
      <span class="muted">It is set to {count(current, 'replica')} now.</span>
    </label>}</Async>
    {controller && <Notice tone="warn">{controller.kind} {controller.name} controls it, and may undo this.</Notice>}
  </Confirm>;
}

/** The field appears after the dialog has opened, which is too late for the attribute autofocus. */
function focus(input: HTMLInputElement | null): void {
  input?.focus();
}

export function Restart({kind, object, onClose}: DialogProps): JSX.Element {
  const {metadata: {name}, spec} = object as Workload;
  const strategy = (spec?.strategy ?? spec?.updateStrategy)?.type;

  async function confirm(): Promise<void> {
    const annotations = {'kubectl.kubernetes.io/restartedAt': new Date().toISOString()};
    await patch(kind, object, {type: 'merge', body: {spec: {template: {metadata: {annotations}}}}});
    toast(`Restarting ${name}`);
  }

  return <Confirm title={`Restart ${kind.kind} ${name}?`} verb="Restart" disabled={spec?.paused} onConfirm={confirm}
    onClose={onClose}>
    {spec?.paused ? <Paused /> : <p>{
      strategy === 'OnDelete' ? 'Its update strategy is OnDelete: each pod is replaced only when you delete it.'
        : strategy === 'Recreate' ? 'All of its pods stop before the new ones start.'
          : 'Its pods are replaced in a rolling update.'}</p>}
  </Confirm>;
}

export function Paused(): JSX.Element {
  return <Notice tone="warn" title="Its rollout is paused">Set spec.paused to false first.</Notice>;
}

export function Cordon({kind, object, onClose}: DialogProps): JSX.Element {
  const {metadata: {name}, spec} = object as Node;
  const unschedulable = !spec?.unschedulable;
  const verb = unschedulable ? 'Cordon' : 'Uncordon';

  async function confirm(): Promise<void> {
    await patch(kind, object, {type: 'merge', body: {spec: {unschedulable}}});
    toast(`${verb}ed ${name}`);
  }

  return <Confirm title={`${verb} Node ${name}?`} verb={verb} onConfirm={confirm} onClose={onClose}>
    <p>{unschedulable ? 'No new pods are scheduled on it. The pods that it has keep running.'
      : 'New pods can be scheduled on it again.'}</p>
  </Confirm>;
}

export function Delete({kind, object, onClose}: DialogProps): JSX.Element {
  const {name, namespace, uid} = object.metadata;
  const controller = controllerOf(object);
  const cascade = CASCADES[idOf(kind)];
  const [typed, setTyped] = useState('');

  async function confirm(): Promise<void> {
    // Without the policy, the pods of a Job would be orphaned.
    const body = {apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background', preconditions: {uid}};
    await send(apiPath(kind, namespace, name), {method: 'DELETE', body});
    toast(`Deleted ${name}`);
  }

  return <Confirm title={`Delete ${kind.kind} ${name}?`} verb="Delete" danger disabled={!!cascade && typed !== name}
    onConfirm={confirm} onClose={onClose}>
    <p>{cascade ?? `It is deleted${namespace ? ` from the namespace ${namespace}` : ''}, with the objects it owns.`}</p>
    {controller && <p>{controller.kind} {controller.name} controls it, and may create a replacement.</p>}
    {cascade && <label class="field">Type its name to confirm
      <input value={typed} spellcheck={false} onInput={event => setTyped(event.currentTarget.value)} />
    </label>}
  </Confirm>;
}
