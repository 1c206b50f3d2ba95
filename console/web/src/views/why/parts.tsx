import type {ComponentChildren, JSX} from 'preact';
import {useCan} from '../../api/access';
import {objectLink} from '../../app/links';
import {Icon} from '../../ui/Icon';
import type {Tone} from '../../ui/states';
import type {Target} from './types';

const RESOURCES: Record<string, {group: string; resource: string}> = {
  Pod: {group: '', resource: 'pods'},
  Node: {group: '', resource: 'nodes'},
  Service: {group: '', resource: 'services'},
  PersistentVolumeClaim: {group: '', resource: 'persistentvolumeclaims'},
  StorageClass: {group: 'storage.k8s.io', resource: 'storageclasses'},
  ResourceClaim: {group: 'resource.k8s.io', resource: 'resourceclaims'},
  EndpointSlice: {group: 'discovery.k8s.io', resource: 'endpointslices'},
  NetworkPolicy: {group: 'networking.k8s.io', resource: 'networkpolicies'},
};

interface LinkProps {
  target: Target;
  tab?: string;
  /** Instead of the object's name. Unlike the name, it is hidden from a user who may not open the object. */
  label?: string;
}

export function TargetLink({target: {kind, namespace, name}, tab, label}: LinkProps): JSX.Element | null {
  const of = RESOURCES[kind];
  const isAllowed = useCan(of && {verb: 'get', ...of, namespace: namespace || undefined});
  if (!of || !isAllowed) {
    return label ? null : <span>{name}</span>;
  }
  return <a href={objectLink(of, namespace, name, {tab})}>{label ?? name}</a>;
}

export function Headline(props: {tone: Tone; text: string; children?: ComponentChildren}): JSX.Element {
  return <section class={`why-headline ${props.tone}`} role="status">
    <Icon name={props.tone} size={28} />
    <div class="grow"><h2>{props.text}</h2>{props.children}</div>
  </section>;
}
