import type {Locator, Page} from '@playwright/test';
import {button, editorOf} from './editing';
import {MARKUP, busyboxSpec, expect, test} from './fixtures';
import {trackReviews} from './reviews';

/** No node runs these pods, so the tests do not wait for containers. */
const UNSCHEDULED = {...busyboxSpec({main: MARKUP}), nodeSelector: {absent: 'true'}};

function workload(kind: string, version: string): object {
  const labels = {app: kind.toLowerCase()};
  // The field "added" shows whether a rollback replaces the template or merges it.
  const annotations = version === '1' ? {version} : {version, added: 'later'};
  return {
    apiVersion: 'apps/v1', kind,
    metadata: {name: 'web', annotations: {'kubernetes.io/change-cause': `${version} ${MARKUP}`}},
    spec: {selector: {matchLabels: labels}, template: {metadata: {labels, annotations}, spec: UNSCHEDULED}},
  };
}

function configMap(name: string, tier: string): object {
  return {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name, labels: {tier}}, data: {page: MARKUP}};
}

async function act(page: Page, name: string, prepare?: (dialog: Locator) => Promise<unknown>): Promise<void> {
  const dialog = page.getByRole('dialog');
  await button(page, name).click();
  await prepare?.(dialog);
  await button(dialog, name).click();
  await expect(dialog).toHaveCount(0);
}

test('a live list is searched, sorted and opened by keyboard', async ({page, namespace, apply, kubectl}) => {
  await apply(configMap('web-2', 'front'), configMap('db', 'back'), {
    apiVersion: 'v1', kind: 'Secret', metadata: {name: 'key'}, stringData: {password: `hunter2${MARKUP}`},
  });
  await page.goto(`/ui/kinds?namespace=${namespace}&search=configm`);
  await page.locator('main').getByRole('link', {name: 'ConfigMaps'}).click();
  const names = page.locator('tbody a');
  await page.getByLabel('Label selector').fill('tier in (front)');
  await page.keyboard.press('Enter');
  await expect(names).toHaveText(['web-2']);
  await apply(configMap('web-10', 'front'), configMap('web-2', 'back'));
  await expect(names).toHaveText(['web-10']);
  await page.getByLabel('Label selector').fill('tier');
  await page.keyboard.press('Enter');
  await expect(names).toHaveCount(3);
  await button(page, 'Name').click();
  await expect(names).toHaveText(['db', 'web-2', 'web-10']);
  await page.keyboard.press('/');
  await page.keyboard.type('WEB');
  await page.reload();
  await expect(names).toHaveText(['web-2', 'web-10']);
  await page.getByLabel('Search').press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(names.last()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', {name: 'Data'})).toContainText(MARKUP);

  await page.goto(`/ui/r/core/secrets/key?namespace=${namespace}`);
  await expect(button(page, 'Reveal password')).toBeVisible();
  expect(await page.content()).not.toContain('hunter2');
  await button(page, 'Reveal password').click();
  await expect(page.getByText(`hunter2${MARKUP}`)).toBeVisible();

  // A confirmation is for the object that was shown, not for a successor. Without a watch, the page misses the change.
  await page.routeWebSocket(/secrets/, () => undefined);
  await page.route(/secrets\?.*watch=/, () => undefined);
  await page.reload();
  await button(page, 'Delete').click();
  await kubectl('delete', 'secret/key');
  await kubectl('create', 'secret', 'generic', 'key');
  await button(page.getByRole('dialog'), 'Delete').click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('UID');
});

test('a custom resource is listed with its own columns, and opened', async ({page, namespace, apply, kubectl}) => {
  const group = `${namespace}.example.com`;
  const definition = `customresourcedefinition/widgets.${group}`;
  try {
    await apply({
      apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: {name: `widgets.${group}`},
      spec: {
        group, scope: 'Namespaced', names: {kind: 'Widget', plural: 'widgets'},
        versions: [{
          name: 'v1', served: true, storage: true,
          schema: {openAPIV3Schema: {type: 'object', properties: {color: {type: 'string'}}}},
          additionalPrinterColumns: [{name: 'Color', type: 'string', jsonPath: '.color'}],
        }],
      },
    });
    // Discovery lists the kind a moment after it is defined.
    await expect(() => apply({apiVersion: `${group}/v1`, kind: 'Widget', metadata: {name: 'one'}, color: MARKUP}))
      .toPass();
    await page.goto(`/ui/r/${group}/widgets?namespace=${namespace}`);
    await expect(page.locator('tbody')).toContainText(MARKUP);
    await page.getByRole('link', {name: 'one', exact: true}).click();
    await page.getByRole('link', {name: 'YAML'}).click();
    await expect(editorOf(page)).toContainText('kind: Widget');
  } finally {
    await kubectl('delete', definition, '--ignore-not-found', '--wait=false');
  }
});

test('a workload is scaled, rolled back, restarted and deleted', async ({page, namespace, apply, kubectl}) => {
  const annotations = (kind: string): Promise<string> =>
    kubectl('get', kind, 'web', '-o=jsonpath={.spec.template.metadata.annotations}');
  const kinds = ['StatefulSet', 'Deployment'];
  for (const version of ['1', '2']) {
    await apply(...kinds.map(kind => workload(kind, version)));
    await expect.poll(async () => (await kubectl('get', 'replicasets,controllerrevisions', '-o=name')).match(/web/g))
      .toHaveLength(2 * Number(version));
  }
  for (const kind of kinds) {
    await page.goto(`/ui/r/apps/${kind.toLowerCase()}s/web?namespace=${namespace}`);
    await act(page, 'Roll back', dialog => expect(dialog.getByRole('radio', {name: /^Revision 1/})).toBeChecked());
    expect(await annotations(kind)).toBe('{"version":"1"}');
  }
  await expect(page.getByRole('region', {name: 'Owners and children'}).getByRole('link')).toHaveCount(2);
  await page.getByRole('region', {name: 'Pods'}).locator('a.object').last().click();
  await expect(page.getByRole('region', {name: 'Conditions'})).toContainText(/PodScheduled.*available/);
  await expect(page.getByRole('region', {name: 'Diagnosis'})).toContainText('absent=true');
  await expect(page.getByRole('region', {name: 'Events'})).toContainText('FailedScheduling');
  await expect(page.getByRole('region', {name: 'Containers'})).toContainText(MARKUP);
  await page.getByRole('link', {name: 'web', exact: true}).click();

  await act(page, 'Scale', dialog => dialog.getByLabel('Replicas').fill('0'));
  await expect(page.getByText('Ready: 0/0').first()).toBeVisible();
  await act(page, 'Restart');
  expect(await kubectl('get', 'deployment/web', '-o=jsonpath={.spec.replicas} {.spec.template.metadata.annotations}'))
    .toMatch(/^0 .*restartedAt/);
  await act(page, 'Delete');
  await expect(page.getByText('This Deployment does not exist')).toBeVisible();
});

test('a viewer is offered no action', async ({viewer, namespace, apply}) => {
  await apply(workload('Deployment', '1'));
  const reviewed = trackReviews(viewer);
  await viewer.goto(`/ui/kinds?namespace=${namespace}`);
  const link = (name: string): Locator => viewer.locator('main').getByRole('link', {name, exact: true});
  await expect(link('ConfigMaps')).toBeVisible();
  await expect(link('Secrets')).toHaveCount(0);
  await viewer.getByRole('region', {name: 'apps'}).getByRole('link', {name: 'Deployments'}).click();
  await expect(link('web')).toBeVisible();
  await reviewed('create', 'deployments');
  await expect(link('Create')).toHaveCount(0);
  await link('web').click();
  await expect(viewer.getByRole('region', {name: 'Events'})).toContainText('ScalingReplicaSet');
  await reviewed('delete', 'deployments');
  // The table of pods has buttons that sort it, and menus with links.
  await expect(viewer.locator('main button:not(.row-table *)')).toHaveCount(0);
});

test('a drain respects a disruption budget, and can be cancelled', async ({page, namespace, apply, kubectl}) => {
  // The node has no agent, and its taint keeps other pods away.
  const node = namespace;
  const spec = {
    ...busyboxSpec({main: 'true'}), nodeName: node, tolerations: [{operator: 'Exists'}],
    volumes: [{name: 'scratch', emptyDir: {}}],
  };
  const pod = (name: string): object => ({apiVersion: 'v1', kind: 'Pod', metadata: {name, labels: {name}}, spec});
  const dialog = page.getByRole('dialog');
  const accept = (): Promise<void> => dialog.getByLabel('Also evict').check();
  try {
    await apply(
      {apiVersion: 'v1', kind: 'Node', metadata: {name: node}, spec: {taints: [{key: 'test', effect: 'NoSchedule'}]}},
      {...pod('mirror'), metadata: {name: 'mirror', annotations: {'kubernetes.io/config.mirror': 'test'}}},
      {
        apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: {name: 'daemon'},
        spec: {selector: {matchLabels: {name: 'daemon'}}, template: {metadata: {labels: {name: 'daemon'}}, spec}},
      },
      pod('free'), pod('guarded'), {
        apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: {name: 'guard'},
        spec: {minAvailable: 1, selector: {matchLabels: {name: 'guarded'}}},
      });
    // A budget does not protect a pending pod.
    await kubectl('patch', 'pod/guarded', '--subresource=status', '-p={"status":{"phase":"Running"}}');
    await page.goto(`/ui/r/core/nodes/${node}`);
    const pods = page.getByRole('table', {name: 'Pods'}).locator(`a[href$="namespace=${namespace}"]`);
    await expect(pods).toHaveCount(4);
    await button(page, 'Drain').click();
    await expect(dialog.getByText('No controller replaces it')).toHaveCount(2);
    await expect(dialog.getByText('Its emptyDir data is lost')).toHaveCount(2);
    await expect(button(dialog, 'Drain')).toBeDisabled();
    await accept();
    await button(dialog, 'Drain').click();
    await expect(dialog.getByRole('listitem').filter({hasText: 'guarded'})).toContainText(/disruption budget.*Blocked/);
    await button(dialog, 'Cancel').click();
    await expect(page.getByText('It stays cordoned')).toBeVisible();
    await expect(pods).toHaveText([/^daemon-/, 'guarded', 'mirror']);

    await kubectl('delete', 'poddisruptionbudget/guard', '--wait=false');
    await act(page, 'Drain', accept);
    await expect(pods).toHaveText([/^daemon-/, 'mirror']);
    await act(page, 'Uncordon');
    await expect(button(page, 'Cordon')).toBeVisible();
  } finally {
    await kubectl('delete', 'node', node, '--ignore-not-found', '--wait=false');
  }
});
