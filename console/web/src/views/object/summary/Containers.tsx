import type {JSX} from 'preact';
import {Age} from '../../../ui/Age';
import {Badge, Card, Facts} from '../../../ui/layout';
import {toneOfState} from '../../list/tones';
import {idOf, pairs, type Container, type ContainerState, type ContainerStatus, type Pod, type Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {LongText} from './LongText';

/** The containers of a pod, or of a workload's template. */
export function Containers({kind, object}: ObjectTabProps): JSX.Element {
  const workload = (object as Workload).spec;
  const pod: Pick<Pod, 'spec' | 'status'> | undefined =
    idOf(kind) === 'pods' ? object as Pod : (workload?.jobTemplate?.spec ?? workload)?.template;
  const {spec, status} = pod ?? {};
  const groups: [string, Container[] | undefined, ContainerStatus[] | undefined][] = [
    ['init', spec?.initContainers, status?.initContainerStatuses],
    ['', spec?.containers, status?.containerStatuses],
    ['ephemeral', spec?.ephemeralContainers, status?.ephemeralContainerStatuses],
  ];
  return <Card title="Containers">
    <div class="columns">{groups.flatMap(([role, containers = [], statuses]) => containers.map(container =>
      <OneContainer key={container.name} container={container}
        role={role === 'init' && container.restartPolicy === 'Always' ? 'sidecar' : role}
        status={statuses?.find(({name}) => name === container.name)} />))}
    </div>
  </Card>;
}

function OneContainer(props: {container: Container; role: string; status?: ContainerStatus}): JSX.Element {
  const {container: {name, image, command = [], args = [], ports, resources, volumeMounts}, role, status} = props;
  const words = [...command, ...args].map(word => /^[\w=:,./-]+$/.test(word) ? word : JSON.stringify(word));
  return <div class="container">
    <div class="row">
      <h3>{name}</h3>
      {role && <span class="muted">{role}</span>}
      {status && <State status={status} needsReadiness={role === '' || role === 'sidecar'} />}
    </div>
    <Facts entries={[
      ['Image', image && <span class="mono">{image}</span>],
      ['Command', words.length > 0 && <div class="mono"><LongText text={words.join(' ')} /></div>],
      ['Started', status?.state?.running && <Age time={status.state.running.startedAt} suffix=" ago" />],
      ['Exited', exit(status?.state)],
      ['Restarts', status?.restartCount],
      ['Last exit', exit(status?.lastState)],
      ['Ports', ports?.map(port =>
        `${port.containerPort}/${port.protocol ?? 'TCP'}${port.name ? ` (${port.name})` : ''}`).join(', ')],
      ['Requests', pairs(resources?.requests).join(', ')],
      ['Limits', pairs(resources?.limits).join(', ')],
      ['Mounts', volumeMounts?.map(mount => <div key={mount.mountPath}>
        {mount.mountPath} <span class="muted">from {mount.name}{mount.readOnly && ', read-only'}</span>
      </div>)],
    ]} />
  </div>;
}

function State({status, needsReadiness}: {status: ContainerStatus; needsReadiness: boolean}): JSX.Element {
  const {running, waiting, terminated} = status.state ?? {};
  if (running) {
    return status.ready || !needsReadiness ? <Badge tone="good">Running</Badge>
      : <Badge tone="warn">Running, not ready</Badge>;
  }
  if (terminated) {
    return <Badge tone={terminated.exitCode ? 'bad' : 'neutral'}>{terminated.reason ?? 'Terminated'}</Badge>;
  }
  return <Badge tone={toneOfState(waiting?.reason ?? '')}>{waiting?.reason ?? 'Waiting'}</Badge>;
}

function exit({terminated}: ContainerState = {}): JSX.Element | undefined {
  return terminated && <>
    Code {terminated.exitCode}{terminated.reason && ` (${terminated.reason})`}
    {terminated.finishedAt && <>, <Age time={terminated.finishedAt} suffix=" ago" /></>}
    {terminated.message && <div><LongText text={terminated.message} /></div>}
  </>;
}
