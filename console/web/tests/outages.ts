// Responses in the server's shape, for states that would disturb the other tests if they were real.
import type {Page} from '@playwright/test';

/** A later call for the same path replaces the response. */
export async function respond(page: Page, path: string, json: object, status = 200): Promise<void> {
  await page.route(url => url.pathname === path && !url.searchParams.has('watch'),
    route => route.fulfill({json, status}));
}

/** An upgrade of the machines m1, m2 and so on, of which three are servers. */
export function upgrade(...states: string[]): object {
  const sha256 = 'a'.repeat(64);
  const notes: Record<string, string> = {FAILED: 'it did not become healthy; returned to 0.2.0', OFF: 'not Ready'};
  return {
    id: 'u1', version: '0.3.0', waitingFor: '', cancelled: false, formats: {'0.2.0': 3},
    packages: [{name: 'keelson.deb', version: '0.3.0', arch: 'amd64', kind: 'DEB', file: {sha256, size: 1}}],
    steps: states.map((state, index) => ({
      machine: {name: `m${index + 1}`, role: index < 3 ? 'SERVER' : 'NODE', member: index < 3 ? `a${index}` : ''},
      from: '0.2.0', state, sha256, note: notes[state] ?? '',
    })),
  };
}

export async function respondWithFailovers(page: Page): Promise<void> {
  const event = (kind: string, name: string, reason: string, message: string, minutes: number) => ({
    metadata: {name: reason, uid: reason}, involvedObject: {kind, name}, reason, message,
    lastTimestamp: new Date(Date.now() - minutes * 60_000).toISOString(),
  });
  await respond(page, '/api/v1/namespaces/default/events', {items: [
    event('Node', 'node2', 'MachineLost', 'Its machine does not respond to node1 and node3', 20),
    event('Node', 'node2', 'NodeFenced', 'Its lease was not renewed for 33 s; revoked the lease', 19),
    event('Node', 'node2', 'RegisteredNode', 'Registered Node node2 in Controller', 1),
  ]});
  await respond(page, '/api/v1/namespaces/kube-system/events',
    {items: [event('Server', 'm3', 'SteppedAside', 'Its free disk space fell below 128 MiB', 12)]});
}

/** The claim "db" has a backup of this time. The claim "logs" has none, and is being moved. */
export async function respondWithVolumes(page: Page, namespace: string, time: string): Promise<void> {
  const matchExpressions = [{key: 'kubernetes.io/hostname', operator: 'In', values: ['node1']}];
  const nodeAffinity = {required: {nodeSelectorTerms: [{matchExpressions}]}};
  const provisioner = 'pv.kubernetes.io/provisioned-by';
  const volume = (name: string, annotations = {}, phase = 'Bound') => ({
    metadata: {name: `pv-${name}`, annotations: {[provisioner]: 'local.keelson.dev', ...annotations}},
    spec: {claimRef: {namespace, name}, capacity: {storage: '1Gi'}, nodeAffinity}, status: {phase},
  });
  const move = JSON.stringify({kind: 'MOVE', phase: 'COPYING', source: 'node1', target: 'node3', message: 'copying'});
  await respond(page, '/api/v1/persistentvolumes', {items: [
    volume('db'), volume('logs', {'keelson.dev/transfer': move}), volume('remote', {[provisioner]: 'csi'}),
    volume('old', {}, 'Released'),
  ]});
  await respond(page, '/api/v1/namespaces/kube-system/configmaps', {items: [
    {metadata: {name: 'keelson-volume-pv-db'}, data: {record: JSON.stringify({copies: [{time}]})}},
    {metadata: {name: 'keelson-volume-pv-logs'}, data: {record: 'malformed'}},
  ]});
}

/** The primary of the claim "db" is node1. Its copy on node2 has 40 % of the data. */
export async function respondWithReplicatedVolume(page: Page, namespace: string, phase: string): Promise<void> {
  const copy = (node: string, behindBytes: number) =>
    ({node, endpoint: {key: node}, bytes: 1000, status: {behindBytes}});
  const record = {roles: {primary: 'node1', current: ['node1']}, copies: [copy('node1', 0), copy('node2', 600)]};
  const annotations =
    {'pv.kubernetes.io/provisioned-by': 'replicated.keelson.dev', 'keelson.dev/replicas': JSON.stringify(record)};
  await respond(page, '/api/v1/persistentvolumes', {metadata: {resourceVersion: '0'}, items: [{
    apiVersion: 'v1', kind: 'PersistentVolume', metadata: {name: 'pv-db', uid: 'pv-db', annotations}, status: {phase},
    spec: {claimRef: {namespace, name: 'db'}, capacity: {storage: '1Gi'}, persistentVolumeReclaimPolicy: 'Delete'},
  }]});
}
