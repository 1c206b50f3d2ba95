// How a container is configured. ConfigMaps and Secrets are only named, and never read.
import type {JSX} from 'preact';
import {count} from '../../../ui/format';
import type {Container, Probe, Reference, Variable, Workload} from '../fields';
import type {ObjectTabProps} from '../props';
import {KindLink} from './Link';
import {LongText} from './LongText';
import {podSpecOf, sourcesOf} from './references';

export function Command({words}: {words: string[]}): JSX.Element {
  const quoted = words.map(word => /^[\w=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
  return <div class="mono"><LongText text={quoted.join(' ')} /></div>;
}

/** A later line overrides an earlier one, as in the container. */
export function environment({env = [], envFrom = []}: Container, namespace?: string): JSX.Element | false {
  return env.length + envFrom.length > 0 && <ul class="lines" aria-label="Environment">
    {envFrom.map(({configMapRef, secretRef, prefix}) => <li>
      All keys of {source(configMapRef, secretRef, namespace)}{prefix && <>, with the prefix <code>{prefix}</code></>}
    </li>)}
    {env.map(({name, value = '', valueFrom}) => valueFrom
      ? <li><code>{name}</code> <span class="muted">from {origin(valueFrom, namespace)}</span></li>
      : <li class="mono"><LongText text={`${name}=${value}`} /></li>)}
  </ul>;
}

function origin(from: NonNullable<Variable['valueFrom']>, namespace?: string): JSX.Element | string | undefined {
  const {configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef: resource, fileKeyRef: file} = from;
  return source(configMapKeyRef, secretKeyRef, namespace)
    ?? (fieldRef && `the pod's ${fieldRef.fieldPath}`)
    ?? (resource && `${resource.resource} of ${resource.containerName || 'this container'}`)
    ?? (file && `key ${file.key} of the file ${file.path} in volume ${file.volumeName}`);
}

function source(configMap?: Reference, secret?: Reference, namespace?: string): JSX.Element | undefined {
  const reference = configMap ?? secret;
  return reference && <>
    {reference.key && `key ${reference.key} of `}
    <KindLink kind={configMap ? 'ConfigMap' : 'Secret'} namespace={namespace} name={reference.name} />
    {reference.optional && ' (optional)'}
  </>;
}

export function probe(settings: Probe | undefined): JSX.Element | undefined {
  const {exec, httpGet, tcpSocket, grpc} = settings ?? {};
  const {initialDelaySeconds: delay, periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3} = settings ?? {};
  const at = ({host, port}: {host?: string; port: number | string}): string =>
    `on port ${port}${host ? ` of ${host}` : ''}`;
  return settings && <>
    {exec && <Command words={exec.command ?? []} />}
    {httpGet && <>{httpGet.scheme ?? 'HTTP'} GET <code>{httpGet.path ?? '/'}</code> {at(httpGet)}</>}
    {tcpSocket && `TCP connection ${at(tcpSocket)}`}
    {grpc && `gRPC health check ${grpc.service ? `of ${grpc.service} ` : ''}${at(grpc)}`}
    <div class="muted small">
      Every {periodSeconds}s{delay ? ` after a delay of ${delay}s` : ''}, with a timeout of {timeoutSeconds}s;
      fails after {count(failureThreshold, 'attempt')}
    </div>
  </>;
}

export function mounts({volumeMounts = [], volumeDevices = []}: Container, owner: ObjectTabProps): JSX.Element | false {
  const line = (path: string, name: string, notes: string): JSX.Element =>
    <li><code>{path}</code> <span class="muted">from <VolumeSource name={name} owner={owner} />{notes}</span></li>;
  return volumeMounts.length + volumeDevices.length > 0 && <ul class="lines" aria-label="Mounts">
    {volumeMounts.map(({name, mountPath, readOnly, subPathExpr, subPath = subPathExpr}) =>
      line(mountPath, name, `${subPath ? `, path ${subPath}` : ''}${readOnly ? ', read-only' : ''}`))}
    {volumeDevices.map(({name, devicePath}) => line(devicePath, name, ', as a block device'))}
  </ul>;
}

export function VolumeSource({name, owner}: {name: string; owner: ObjectTabProps}): JSX.Element {
  if ((owner.object as Workload).spec?.volumeClaimTemplates?.some(({metadata}) => metadata.name === name)) {
    return <>the claim template {name}</>;
  }
  const volume = podSpecOf(owner).volumes?.find(each => each.name === name) ?? {name};
  const type = Object.keys(volume).find(key => key !== 'name') ?? 'volume';
  const links = sourcesOf(volume, owner).map((use, index) =>
    <>{index > 0 && ', '}<KindLink kind={use.kind} namespace={owner.object.metadata.namespace} name={use.name} /></>);
  if (links.length === 0) {
    return <>{type} {volume.hostPath?.path ?? name}</>;
  }
  return <>{['projected', 'csi', 'azureFile'].includes(type) && `${type} volume with `}{links}</>;
}
