import type {JSX} from 'preact';
import {Card} from '../../../ui/layout';
import type {ObjectTabProps} from '../props';
import {KindLink} from './Link';
import {Rows} from './Rows';

interface Backend {
  service?: {name: string; port?: {number?: number; name?: string}};
  resource?: {apiGroup?: string | null; kind: string; name: string};
}

interface Route {
  host?: string;
  path?: string;
  pathType?: string;
  backend?: Backend;
}

interface Spec {
  defaultBackend?: Backend;
  rules?: {host?: string; http?: {paths: Route[]}}[];
  tls?: {hosts?: string[]; secretName?: string}[];
}

export function Ingress({object: {metadata: {namespace}, spec}}: ObjectTabProps): JSX.Element {
  const {defaultBackend, rules = [], tls = []} = (spec ?? {}) as Spec;
  const routes: Route[] = [
    ...rules.flatMap(({host, http}) => (http?.paths ?? [{backend: defaultBackend}]).map(path => ({...path, host}))),
    ...defaultBackend ? [{host: rules.length > 0 ? 'Any other request' : '', backend: defaultBackend}] : [],
  ];
  return <>
    <Card title="Rules" flush>
      <Rows columns={['Host', 'Path', 'Backend']} items={routes} cells={({host, path, pathType, backend}) => [
        host || 'Any host',
        path && <><code>{path}</code> <span class="muted">{pathType}</span></>,
        <Target {...backend} namespace={namespace} />,
      ]} />
    </Card>
    <Card title="TLS" flush>
      <Rows columns={['Hosts', 'Certificate']} items={tls} absence="This Ingress does not configure TLS."
        cells={({hosts, secretName}) => [
          hosts?.join(', ') || "The controller's default host",
          secretName ? <KindLink kind="Secret" namespace={namespace} name={secretName} /> : 'Left to the controller',
        ]} />
    </Card>
  </>;
}

function Target({service, resource, namespace}: Backend & {namespace?: string}): JSX.Element {
  if (service) {
    const {name, port} = service;
    return <><KindLink kind="Service" namespace={namespace} name={name} />, port {port?.name || port?.number}</>;
  }
  return resource ? <KindLink {...resource} group={resource.apiGroup ?? ''} namespace={namespace} />
    : <>The controller's default backend</>;
}
