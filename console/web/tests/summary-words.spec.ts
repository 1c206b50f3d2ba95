// The sentences and sums of summaries, which need no browser.
import {expect, test} from '@playwright/test';
import type {Container, Pod, PodSpec, Workload} from '../src/views/object/fields';
import {limitOf, reserved} from '../src/views/object/summary/amounts';
import {failoverWords} from '../src/views/object/summary/failoverWords';
import {effectOf, type PolicySpec} from '../src/views/object/summary/policyWords';
import {scheduleWords} from '../src/views/object/summary/scheduleWords';

test('the sentences of a policy tell its look-alikes apart', () => {
  const incoming = (ingress: PolicySpec['ingress']) => effectOf({policyTypes: ['Ingress'], ingress}, 'Ingress');
  const podSelector = {matchLabels: {app: 'api'}};
  const namespaceSelector = {matchLabels: {team: 'a'}};
  expect(incoming([]).effect).toContain('accept no connections, except');
  expect(incoming([{from: [{podSelector}]}, {from: []}]).effect).toContain('accept all connections');
  expect(incoming([{from: [{podSelector, namespaceSelector}]}]).allowed)
    .toEqual(['From pods with app=api in namespaces with team=a, on any port.']);
  expect(incoming([{from: [{podSelector}, {namespaceSelector}, {podSelector: {}}, {namespaceSelector: {}}]}]).allowed)
    .toEqual([
      'From pods with app=api in this namespace, on any port.', 'From all pods in namespaces with team=a, on any port.',
      'From all pods in this namespace, on any port.', 'From all pods in all namespaces, on any port.',
    ]);
  expect(incoming([{ports: [{protocol: 'UDP'}, {port: 'http'}, {port: 80, endPort: 90}]}]).allowed)
    .toEqual(['From anywhere, on any UDP port or the TCP port named http or TCP ports 80 to 90.']);

  const egress = [{to: [{ipBlock: {cidr: '192.0.2.0/24', except: ['192.0.2.0/28']}}, {
    podSelector: {matchExpressions: [{key: 'tier', operator: 'NotIn', values: ['a', 'b']}]},
    namespaceSelector: {matchLabels: {'kubernetes.io/metadata.name': 'shop'}},
  }]}];
  expect(effectOf({policyTypes: ['Ingress'], egress}, 'Egress').effect).toContain('egress rules are ignored');
  expect(effectOf({policyTypes: ['Egress'], egress}, 'Egress').allowed).toEqual([
    'To addresses in 192.0.2.0/24 except 192.0.2.0/28, on any port.',
    'To pods without tier set to a or b in the namespace shop, on any port.',
  ]);
});

test('a schedule is put in words only if they are exact', () => {
  expect(['*/15 * * * *', '5 3 * * 1-5', '0 */6 * * *', '@monthly'].map(scheduleWords)).toEqual([
    'Every 15 minutes, every day', 'At 03:05, on Monday to Friday', 'Every 6 hours at minute 0, every day',
    'At 00:00, on day 1 of the month',
  ]);
  for (const schedule of ['*/7 * * * *', '* 3 * * *', '0 0 1 * 1', '0 0 * 2 *', '@every 1h']) {
    expect(scheduleWords(schedule), schedule).toBeUndefined();
  }
});

test('fast failover is promised only to stateless pods', () => {
  const words = (kind: string, spec: PodSpec, rest: Workload['spec'] = {}, mode = 'fast') =>
    failoverWords(kind, {metadata: {name: 'a'}, spec: {template: {spec}, ...rest}}, mode);
  expect(words('Deployment', {volumes: [{name: 'tmp', emptyDir: {}}]})).toMatch(/^A pod is replaced within about 15/);
  expect(words('Deployment', {}, {}, '')).toMatch(/^With fast failover/);
  expect(words('Deployment', {}, {}, 'kubernetes')).toMatch(/^A pod is evicted 5 minutes/);
  expect(words('Deployment', {}, {strategy: {type: 'Recreate'}})).toContain('does not apply with the strategy');
  expect(words('Deployment', {volumes: [{name: 'db', persistentVolumeClaim: {claimName: 'db'}}]}))
    .toMatch(/because of the volume db.*local volume/);
  expect(words('Deployment', {tolerations: [{operator: 'Exists'}]})).toContain('not evicted');
  expect(words('Job', {})).toContain('does not apply to a Job');
  expect(words('DaemonSet', {})).toContain('tied to its node');
  expect(words('StatefulSet', {})).toContain('not replaced until');
  expect(words('StatefulSet', {}, {template: {metadata: {annotations: {'keelson.dev/fencing': 'true'}}}}))
    .toMatch(/^A pod is stopped and replaced/);
});

test('a pod has a limit only if all its running containers have one', () => {
  const container = (cpu: string): Container => ({name: 'a', resources: {requests: {cpu}, limits: {cpu}}});
  const pod = (spec: PodSpec): Pod => ({metadata: {name: 'a'}, spec});
  const initContainers = [{...container('2'), restartPolicy: 'Always'}, container('5')];
  expect(limitOf([pod({initContainers, containers: [container('1')]})], 'cpu')).toBe(3);
  expect(reserved(pod({initContainers, containers: [container('1')]}), 'requests', 'cpu')).toBe(7);
  const containers = [container('1'), {name: 'free'}];
  expect(limitOf([pod({containers})], 'cpu')).toBe(0);
  expect(limitOf([pod({containers, resources: {limits: {cpu: '4'}}})], 'cpu')).toBe(4);
});
