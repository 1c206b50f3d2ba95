import type {JSX} from 'preact';
import {useMetrics, type Usage} from '../../../api/usage';
import {Age} from '../../../ui/Age';
import {Badge, Card, Facts} from '../../../ui/layout';
import {toneOfState} from '../../list/tones';
import {idOf, pairs, templateOf, type Container, type ContainerState, type ContainerStatus, type Pod, type Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {Command, environment, mounts, probe} from './containerSettings';
import {LongText} from './LongText';
import {Used} from './Usage';
import {amountOf} from './amounts';

interface Props {
  container: Container;
  role: string;
  status?: ContainerStatus;
  usage?: Usage;
  owner: ObjectTabProps;
}

/** The containers of a pod, or of a workload's template. */
export function Containers(props: ObjectTabProps): JSX.Element {
  const {kind, object} = props;
  const isPod = idOf(kind) === 'pods';
  const pod: Pick<Pod, 'spec' | 'status'> | undefined = isPod ? object as Pod : templateOf(object as Workload);
  const [usage] = useMetrics(pod?.status?.phase === 'Running' ? 'pods' : undefined, object.metadata)?.values() ?? [];
  const {spec, status} = pod ?? {};
  const groups: [string, Container[] | undefined, ContainerStatus[] | undefined][] = [
    ['init', spec?.initContainers, status?.initContainerStatuses],
    ['', spec?.containers, status?.containerStatuses],
    ['ephemeral', spec?.ephemeralContainers, status?.ephemeralContainerStatuses],
  ];
  return <Card title="Containers">
    <div class="columns">{groups.flatMap(([role, containers = [], statuses]) => containers.map(container =>
      <OneContainer key={container.name} container={container} owner={props}
        usage={usage?.containers.find(({name}) => name === container.name)}
        role={role === 'init' && container.restartPolicy === 'Always' ? 'sidecar' : role}
        status={statuses?.find(({name}) => name === container.name)} />))}
    </div>
  </Card>;
}

function OneContainer({container, role, status, usage, owner}: Props): JSX.Element {
  const {name, image, command, args, workingDir, ports, resources} = container;
  const used = (resource: keyof Usage): JSX.Element | undefined => usage && status?.state?.running &&
    <Used resource={resource} value={usage[resource]} request={amountOf(container, 'requests', resource)}
      limit={amountOf(container, 'limits', resource)} />;
  return <div class="container">
    <div class="row">
      <h3>{name}</h3>
      {role && <span class="muted">{role}</span>}
      {status && <State status={status} needsReadiness={role === '' || role === 'sidecar'} />}
    </div>
    <Facts entries={[
      ['Image', image && <span class="mono">{image}</span>],
      ['Command', !!command?.length && <Command words={command} />],
      ['Arguments', !!args?.length && <Command words={args} />],
      ['Directory', workingDir && <code>{workingDir}</code>],
      ['Waiting', status?.state?.waiting?.message],
      ['Started', status?.state?.running && <Age time={status.state.running.startedAt} suffix=" ago" />],
      ['Exited', exit(status?.state)],
      ['Restarts', status?.restartCount],
      ['Last exit', exit(status?.lastState)],
      ['Ports', ports?.map(port =>
        `${port.containerPort}/${port.protocol ?? 'TCP'}${port.name ? ` (${port.name})` : ''}`).join(', ')],
      ['CPU', used('cpu')],
      ['Memory', used('memory')],
      ['Requests', pairs(resources?.requests).join(', ')],
      ['Limits', pairs(resources?.limits).join(', ')],
      ['Environment', environment(container, owner.object.metadata.namespace)],
      ['Startup probe', probe(container.startupProbe)],
      ['Readiness probe', probe(container.readinessProbe)],
      ['Liveness probe', probe(container.livenessProbe)],
      ['Mounts', mounts(container, owner)],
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
