import {MARKUP, busyboxPod, busyboxSpec, expect, test} from './fixtures';

test('a pending pod is explained in full, and to a viewer without nodes', async ({page, viewer, namespace, apply}) => {
  const labels = {app: 'picky'};
  const spec = {...busyboxSpec({main: 'sleep 3600'}), nodeSelector: {disk: 'tape'}};
  await apply({
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name: 'picky'},
    spec: {serviceName: 'picky', selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
  });
  const url = `/ui/r/core/pods/picky-0?namespace=${namespace}&tab=why`;

  await page.goto(url);
  await expect(page.getByRole('heading', {name: 'No node can run this pod: node selector'})).toBeVisible();
  await expect(page.getByRole('cell').filter({hasText: 'Needs disk=tape; has no label disk'}).first()).toBeVisible();
  const node = await page.getByRole('rowheader').first().innerText();
  await expect(page.getByText(`Label ${node} to match disk=tape`)).toBeVisible();
  await expect(page.getByRole('link', {name: 'edit StatefulSet picky'})).toHaveAttribute('href', /picky\?.*tab=yaml/);

  await viewer.goto(url);
  await expect(viewer.getByRole('heading', {name: 'No node can run this pod'})).toBeVisible();
  await expect(viewer.getByText('Label a node with disk=tape')).toBeVisible();
  await expect(viewer.getByRole('main')).not.toContainText(node);
});

test('the path to a Service follows its changes', async ({page, namespace, apply, kubectl}) => {
  const service = (app: string) =>
    ({apiVersion: 'v1', kind: 'Service', metadata: {name: 'web'}, spec: {selector: {app}, ports: [{port: 80}]}});
  await apply(service('wbe'), busyboxPod('web'), busyboxPod('client'), {
    apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: {name: 'web'},
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: 'api'}}}]}]},
  });
  const step = (name: string) => page.getByRole('listitem', {name, exact: true});
  await page.goto(`/ui/r/core/services/web?namespace=${namespace}&tab=why`);
  await expect(step('Selector')).toContainText('Breaks here');
  await expect(step('Selector')).toContainText('web nearly matches: it has app=web instead of app=wbe');

  await kubectl('wait', '--for=condition=Ready', '--timeout=200s', 'pod/web', 'pod/client');
  await apply(service('web'));
  await expect(step('Ingress policies')).toContainText('Allowed: pods with app=api in this namespace');
  await page.getByLabel('Client', {exact: true}).selectOption('client');
  await expect(step('Ingress policies')).toContainText('Breaks here');
});

test('markup in the status of a pod is shown as text', async ({page, namespace, apply, kubectl}) => {
  const spec = {...busyboxSpec({main: 'true'}), schedulerName: 'absent'};
  await apply({apiVersion: 'v1', kind: 'Pod', metadata: {name: 'odd'}, spec});
  await page.goto(`/ui/r/core/pods/odd?namespace=${namespace}&tab=why`);
  await expect(page.getByRole('heading', {name: 'This pod is waiting for the scheduler "absent"'})).toBeVisible();
  await kubectl('patch', 'pod/odd', '--subresource=status', '--type=merge', '-p',
    JSON.stringify({status: {phase: 'Failed', message: MARKUP}}));
  await expect(page.locator('.why-headline p')).toHaveText(MARKUP);
});
