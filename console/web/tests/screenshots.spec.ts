// Runs only if KEELSON_SCREENSHOTS names a directory, in which it saves a picture of every view.
// Each test stands alone, so --grep can select one.
import type {Locator, Page} from '@playwright/test';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {button, replaceText} from './editing';
import {busyboxPod, expect, test} from './fixtures';
import {respond, respondWithFailovers, respondWithVolumes, upgrade} from './outages';

const VARIANTS = [
  {name: 'light', colorScheme: 'light', width: 1360, height: 860},
  {name: 'dark', colorScheme: 'dark', width: 1360, height: 860},
  {name: 'phone', colorScheme: 'light', width: 390, height: 800},
] as const;

test.setTimeout(840_000);

/** `prepare` runs before each picture, for what a change of the window's size closes. */
async function capture(page: Page, view: string, prepare?: () => Promise<void>): Promise<void> {
  await expect(page.getByRole('heading', {level: 1})).toBeVisible();
  for (const {name, colorScheme, width, height} of VARIANTS) {
    await page.emulateMedia({colorScheme});
    await page.setViewportSize({width, height});
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expect(page.locator('.loading')).toHaveCount(0);
    await prepare?.();
    const fullPage = await page.locator('dialog[open], [role=menu], aside.open').count() === 0;
    const file = `${view} ${name}`.toLowerCase().replace(/\W+/g, '-').concat('.png');
    const path = join(process.env['KEELSON_SCREENSHOTS'] ?? '', file);
    await page.screenshot({path, fullPage, animations: 'disabled'});
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), `width of ${file}`).toBe(width);
  }
  await page.setViewportSize(VARIANTS[0]);
}

/** Captures the view behind each of these links. */
async function captureLinks(page: Page, links: Locator, prefix: string): Promise<void> {
  await expect(links.nth(1)).toBeVisible();
  for (const label of await links.allInnerTexts()) {
    const link = links.getByText(label, {exact: true});
    await link.click();
    await expect(link).toHaveAttribute('aria-current', 'page');
    if (label === 'Terminal' && prefix === 'pod ') {
      await page.getByRole('button', {name: 'Open shell'}).click();
      await expect(page.locator('.xterm-rows')).toContainText('#');
    }
    if (label === 'Logs' && prefix !== 'pending ') {
      await expect(page.getByRole('log')).toContainText('GET');
    }
    await capture(page, prefix + label);
  }
}

/** Captures the dialog that this control opens, and closes it. */
async function captureDialog(page: Page, opener: Locator, view: string, text: string): Promise<void> {
  await opener.click();
  await expect(page.getByRole('dialog').filter({hasText: text})).toBeVisible();
  await capture(page, view);
  await button(page.getByRole('dialog'), 'Cancel').click();
}

test('login', async ({anonymous}) => {
  await anonymous.goto('/ui/');
  await capture(anonymous, 'login');
});

test('healthy, and with outages', async ({page, namespace}) => {
  await page.goto(`/ui/?namespace=${namespace}`);
  await expect(page.locator('[data-role=leader]')).toBeVisible();
  await capture(page, 'overview healthy');
  await respondWithFailovers(page);
  await respondWithVolumes(page, namespace, new Date(Date.now() - 3_600_000).toISOString());
  for (const [phase, plan] of Object.entries({
    Running: upgrade('DONE', 'INSTALLING', 'STAGED', 'OFF'), Stopped: upgrade('DONE', 'FAILED', 'STAGED'),
    Complete: {...upgrade('DONE', 'DONE'), version: '0.2.0', packages: []},
  })) {
    await respond(page, '/keelson/v1/upgrade', plan);
    await page.reload();
    await expect(page.locator('#upgrade')).toContainText(phase);
    await capture(page, `upgrade ${phase}`);
  }
});

test('confined user', async ({viewer}) => {
  await expect(viewer.getByRole('region', {name: 'Workloads'})).toBeVisible();
  await capture(viewer, 'viewer overview');
  await viewer.goto('/ui/?namespace=kube-system');
  await expect(viewer.getByLabel('Your namespace')).toBeVisible();
  await capture(viewer, 'viewer elsewhere');
  await viewer.goto('/ui/history?namespace=kube-system');
  await capture(viewer, 'viewer forbidden changes');
});

test.describe('shop', () => {
  const alice = ['--as=alice', '--as-group=system:masters'];
  const open = (page: Page, namespace: string, path: string, tab = '') =>
    page.goto(`/ui/r/${path}?namespace=${namespace}&tab=${tab}`);

  test.beforeEach(async ({apply, kubectl}, {project}) => {
    await apply(readFileSync(join(project.testDir, 'shop.yaml'), 'utf8'));
    await kubectl('scale', 'deployment/shop', '--replicas=2');
    await kubectl('rollout', 'status', 'deployment/shop');
  });

  test('findings', async ({page, namespace, apply, kubectl}) => {
    await apply(busyboxPod('worker', 'echo "QUEUE_URL is not set"; exit 1'));
    await kubectl(...alice, 'set', 'selector', 'service/shop', 'app=shpo');
    await page.goto(`/ui/?namespace=${namespace}`);
    const finding = (hasText: string) => page.locator('.problem', {hasText}).first();
    for (const text of ['Pod worker', 'Pod pending', 'shpo']) {
      await expect(finding(text)).toBeVisible();
    }
    await capture(page, 'overview findings');
    await captureDialog(page, button(finding('shpo'), 'Undo this change'), 'undo', 'app: shop');
    for (const path of ['core/services/shop', 'core/pods/worker']) {
      await open(page, namespace, path);
      await expect(finding('Remedy')).toBeVisible();
      await capture(page, `finding ${path}`);
    }
    for (const resource of ['pods', 'services', 'events']) {
      await open(page, namespace, `core/${resource}`);
      await capture(page, `broken ${resource}`);
    }
  });

  test('history', async ({page, namespace, kubectl}) => {
    const at = new Date().toISOString();
    await kubectl(...alice, 'patch', 'secret/shop', '-p', '{"stringData": {"password": "other"}}');
    await kubectl(...alice, 'patch', 'configmap/shop', '-p', '{"data": {"CURRENCY": "USD"}}');
    await kubectl('patch', 'configmap/shop', '-p', '{"data": {"CURRENCY": "CHF"}}');
    await kubectl(...alice, 'delete', 'deployment/shop');
    await page.goto(`/ui/history?namespace=${namespace}`);
    await capture(page, 'changes by alice');
    await button(page, 'Undo a user\'s changes').click();
    await capture(page, 'undo choice');
    await captureDialog(page, button(page, 'Review'), 'undo all', 'Conflicts');
    await page.goto(`/ui/history?namespace=${namespace}&view=past&at=${at}`);
    await capture(page, 'as it was');
    await open(page, namespace, 'apps/deployments/shop');
    await capture(page, 'deleted object');
    await captureDialog(page, button(page, 'Restore this version'), 'restore', 'Create again');
  });

  test('tabs', async ({page, namespace, kubectl}) => {
    const [pod, node] = (await kubectl('get', 'pods', '-l', 'app=shop', '-o',
      'jsonpath={.items[0].metadata.name} {.items[0].spec.nodeName}')).split(' ');
    for (const [view, path] of Object.entries({
      pod: `core/pods/${pod}`, pending: 'core/pods/pending', deployment: 'apps/deployments/shop',
      service: 'core/services/shop', node: `core/nodes/${node}`,
    })) {
      await open(page, namespace, path);
      await captureLinks(page, page.getByRole('navigation', {name: 'Tabs'}).getByRole('link'), `${view} `);
    }
  });

  test('summaries', async ({page, namespace, kubectl}) => {
    const [volume, storageClass] =
      (await kubectl('get', 'pvc/shop', '-o', 'jsonpath={.spec.volumeName} {.spec.storageClassName}')).split(' ');
    const rbac = 'rbac.authorization.k8s.io';
    for (const path of [
      'core/configmaps/shop', 'core/secrets/shop', 'core/serviceaccounts/shop', 'core/resourcequotas/shop',
      'core/persistentvolumeclaims/shop', `core/persistentvolumes/${volume}`, 'batch/cronjobs/shop',
      `storage.k8s.io/storageclasses/${storageClass}`, 'networking.k8s.io/ingresses/shop',
      'networking.k8s.io/networkpolicies/shop', `${rbac}/roles/shop`, `${rbac}/rolebindings/shop`,
      `${rbac}/clusterroles/view`, 'policy/poddisruptionbudgets/shop', 'autoscaling/horizontalpodautoscalers/shop',
    ]) {
      await open(page, namespace, path);
      await expect(page.locator('.summary')).toBeVisible();
      await capture(page, `summary ${path.split('/')[1]}`);
    }
  });

  test('sidebar pages', async ({page, namespace}) => {
    await page.goto(`/ui/?namespace=${namespace}`);
    const sidebar = page.getByRole('navigation', {name: 'Main'});
    for (const section of ['Storage', 'Access control', 'Custom resources']) {
      await button(sidebar, section).click();
    }
    await captureLinks(page, sidebar.getByRole('link'), '');
    await capture(page, 'sidebar', async () => {
      if (await button(page, 'Menu').isVisible()) {
        await button(page, 'Menu').click();
      }
    });
  });

  test('actions', async ({page, namespace}) => {
    await open(page, namespace, 'core/pods');
    await capture(page, 'row menu', async () => {
      await page.keyboard.press('Escape');
      await page.getByRole('button', {name: /^Actions for shop-/}).first().click();
      await expect(page.getByRole('menuitem', {name: 'Delete'})).toBeVisible();
    });
    await page.keyboard.press('Escape');
    await page.getByLabel('Select all').check();
    await capture(page, 'selection');
    await captureDialog(page, button(page.getByRole('group', {name: 'Selection'}), 'Delete'), 'delete pods', 'pending');
    await open(page, namespace, 'core/persistentvolumeclaims/shop');
    await captureDialog(page, button(page, 'Delete'), 'delete claim', 'You can lose data');
    await open(page, namespace, 'batch/cronjobs/shop');
    for (const verb of ['Run now', 'Suspend']) {
      await captureDialog(page, button(page, verb), `cronjob ${verb}`, 'shop');
    }
  });

  test('search and replacement', async ({page, namespace}) => {
    await open(page, namespace, 'core/pods/pending', 'yaml');
    await button(page, 'Search').click();
    await page.getByRole('dialog').getByRole('combobox').fill('shop');
    await expect(page.getByRole('listbox', {name: 'Results'})).toHaveAttribute('aria-busy', 'false');
    await capture(page, 'search');
    await button(page, 'Close').click();
    await replaceText(page, 'disk: ssd', 'disk: hdd');
    await button(page, 'Review changes').click();
    await expect(button(page, 'Replace…')).toBeVisible();
    await capture(page, 'rejected edit');
    await captureDialog(page, button(page, 'Replace…'), 'replace', 'pending');
  });
});
