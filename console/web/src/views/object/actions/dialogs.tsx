import type {ComponentType, JSX} from 'preact';
import {useState} from 'preact/hooks';
import {request} from '../../../api/http';
import {useLoad} from '../../../api/load';
import {controllerOf} from '../../../api/owners';
import {apiPath} from '../../../api/paths';
import {Confirm} from '../../../ui/Confirm';
import {count} from '../../../ui/format';
import {Async, Notice} from '../../../ui/states';
import {toast} from '../../../ui/toasts';
import type {Workload} from '../fields';
import type {DialogProps} from '../props';
import {DataLoss, useConsent, useLosses} from './DataLoss';
import type {StatefulSet} from './losses';
import {questionOf, type Operation} from './operations';
import {patch, remove} from './patch';

const MOST_REPLICAS = 2 ** 31 - 1;

export function Scale({kind, object, onClose}: DialogProps): JSX.Element {
  const {name, namespace} = object.metadata;
  const controller = controllerOf(object);
  const scale = useLoad(signal => request<Workload>(apiPath(kind, namespace, name, 'scale'), {signal}), []);
  const [typed, setTyped] = useState<string>();
  const current = scale.data?.spec?.replicas ?? 0;
  const wanted = typed ?? String(current);
  const deletesClaims = (object as StatefulSet).spec?.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete';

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
    {deletesClaims && Number(wanted) < current && <DataLoss losses={[{tone: 'bad', text:
      'The claims of the removed pods are deleted. Their data is lost, unless the reclaim policy is Retain.'}]} />}
    {controller && <Notice tone="warn">{controller.kind} {controller.name} controls it, and may undo this.</Notice>}
  </Confirm>;
}

/** The field appears after the dialog has opened, which is too late for the attribute autofocus. */
function focus(input: HTMLInputElement | null): void {
  input?.focus();
}

export function dialogOf(operation: Operation): ComponentType<DialogProps> {
  return function Perform({kind, object, onClose}: DialogProps): JSX.Element {
    const {name} = object.metadata;
    const obstacle = operation.obstacle?.(object);
    return <Confirm title={questionOf(operation, `${kind.kind} ${name}`)} verb={operation.verb} disabled={!!obstacle}
      onConfirm={() => operation.run(kind, object).then(() => toast(`${operation.done} ${name}`))} onClose={onClose}>
      {obstacle ? <Notice tone="warn">{obstacle}</Notice> : <p>{operation.effects(object).join(' ')}</p>}
    </Confirm>;
  };
}

export function Delete({kind, object, onClose}: DialogProps): JSX.Element {
  const {name, namespace} = object.metadata;
  const controller = controllerOf(object);
  const losses = useLosses(kind, [object]);
  const consent = useConsent(losses, name);

  async function confirm(): Promise<void> {
    await remove(kind, object);
    toast(`Deleted ${name}`);
  }

  return <Confirm title={`Delete ${kind.kind} ${name}?`} verb="Delete" danger onConfirm={confirm} onClose={onClose}
    disabled={!consent.isGiven}>
    <p>It is deleted{namespace && ` from the namespace ${namespace}`}, with the objects it owns.</p>
    {controller && <p>{controller.kind} {controller.name} controls it, and may create a replacement.</p>}
    <DataLoss losses={losses} />
    {consent.field}
  </Confirm>;
}
