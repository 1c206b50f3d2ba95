// Runs only if KEELSON_SCREENSHOTS names a directory, in which it saves a picture of every view.
import type {Locator, Page} from '@playwright/test';
import {join} from 'node:path';
import {busyboxSpec, expect, test} from './fixtures';

const VARIANTS = [
  {name: 'light', colorScheme: 'light', width: 1360, height: 860},
  {name: 'dark', colorScheme: 'dark', width: 1360, height: 860},
  {name: 'phone', colorScheme: 'light', width: 390, height: 800},
] as const;

test.setTimeout(840_000);

async function capture(page: Page, view: string): Promise<void> {
  await expect(page.getByRole('heading', {level: 1})).toBeVisible();
  for (const {name, colorScheme, width, height} of VARIANTS) {
    await page.emulateMedia({colorScheme});
    await page.setViewportSize({width, height});
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expect(page.locator('.loading')).toHaveCount(0);
    const file = `${view} ${name}`.toLowerCase().replace(/\W+/g, '-').concat('.png');
    const path = join(process.env['KEELSON_SCREENSHOTS'] ?? '', file);
    await page.screenshot({path, fullPage: true, animations: 'disabled'});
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
    await capture(page, prefix + label);
  }
}

test('the login page fits its window', async ({anonymous}) => {
  await anonymous.goto('/ui/');
  await capture(anonymous, 'login');
});

test('every view fits its window', async ({page, namespace, apply, kubectl}) => {
  const labels = {app: 'shop'};
  const spec = busyboxSpec({web: 'while echo "GET /cart/$RANDOM 200"; do sleep 1; done'});
  await apply({
    apiVersion: 'apps/v1', kind: 'Deployment', metadata: {name: 'shop'},
    spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
  }, {
    apiVersion: 'v1', kind: 'Service', metadata: {name: 'shop'}, spec: {selector: labels, ports: [{port: 80}]},
  }, {
    apiVersion: 'v1', kind: 'Pod', metadata: {name: 'pending'}, spec: {...spec, nodeSelector: {disk: 'ssd'}},
  });
  await kubectl('scale', 'deployment/shop', '--replicas=2');
  await kubectl('rollout', 'status', 'deployment/shop');
  const [pod, node] = (await kubectl('get', 'pods', '-l', 'app=shop', '-o',
    'jsonpath={.items[0].metadata.name} {.items[0].spec.nodeName}')).split(' ');

  const tabs = page.getByRole('navigation', {name: 'Tabs'}).getByRole('link');
  for (const [view, path] of Object.entries({
    pod: `core/pods/${pod}`, pending: 'core/pods/pending', deployment: 'apps/deployments/shop',
    service: 'core/services/shop', node: `core/nodes/${node}`,
  })) {
    await page.goto(`/ui/r/${path}?namespace=${namespace}`);
    await captureLinks(page, tabs, `${view} `);
  }
  const pages = page.getByRole('navigation', {name: 'Main'}).getByRole('link');
  await expect(pages.getByText('Store')).toBeVisible();
  await captureLinks(page, pages, '');
});
