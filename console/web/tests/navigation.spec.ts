import type {Page} from '@playwright/test';
import {loginLink} from './cluster';
import {button} from './editing';
import {expect, test} from './fixtures';

const results = (page: Page) => page.getByRole('listbox', {name: 'Results'});
const hits = (page: Page) => results(page).getByRole('option');

async function search(page: Page, query: string): Promise<void> {
  await expect(button(page, 'Search')).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(query);
  await expect(results(page)).toHaveAttribute('aria-busy', 'false');
}

test('the search and the sidebar reach custom resources', async ({page, namespace, apply, kubectl}) => {
  const group = `${namespace}.example.com`;
  const versions = [{name: 'v1', served: true, storage: true, schema: {openAPIV3Schema: {type: 'object'}}}];
  await apply({
    apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: {name: `buoys.${group}`},
    spec: {group, scope: 'Namespaced', names: {kind: 'Buoy', plural: 'buoys', shortNames: ['bu']}, versions},
  });
  try {
    await expect(() => apply({apiVersion: `${group}/v1`, kind: 'Buoy', metadata: {name: 'harbor-east'}},
      {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'harbor'}})).toPass();
    await page.goto('/ui/kinds');
    const menu = page.getByRole('navigation', {name: 'Main'});
    await expect(button(menu, 'Custom resources')).toHaveAttribute('aria-expanded', 'false');
    await search(page, 'HARBOR');
    await expect(hits(page)).toHaveText([`harbor ${namespace} ConfigMap`, `harbor-east ${namespace} Buoy`]);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', {level: 1})).toHaveText('harbor-east');
    await expect(menu.locator('[aria-current=page]')).toHaveText('Buoys');

    for (const [query, best] of Object.entries(
      {'bu harbor': /Buoy$/, 'netpol': /^NetworkPolicies/, 'changes': /Page$/, [namespace]: /Namespace$/})) {
      await search(page, query);
      await expect(hits(page).first()).toHaveText(best);
    }
    await page.keyboard.press('Escape');
    await button(menu, 'Access control').click();
    await page.reload();
    await expect(menu.getByRole('link', {name: 'Role bindings', exact: true})).toBeVisible();
  } finally {
    await kubectl('delete', 'crd', `buoys.${group}`);
  }
});

test('the search reads only permitted metadata, and says what it has missed', async ({viewer, kubectl}) => {
  await kubectl('create', 'configmap', 'anchor');
  await kubectl('create', 'secret', 'generic', 'anchor');
  await viewer.getByRole('link', {name: 'Pods', exact: true}).first().click();
  await viewer.route(/\/services\?limit=500$/, route => route.fulfill({json: {metadata: {continue: 'x'}, items: []}}));
  await viewer.route(/\/jobs\?limit=500$/, route => route.fulfill({status: 503}));
  const listed = viewer.waitForResponse(/\/configmaps\?limit=500$/);
  await button(viewer, 'Search').click();
  await search(viewer, 'anchor');
  await expect(hits(viewer)).toHaveText([/ConfigMap$/]);
  expect(await (await listed).json()).toMatchObject({kind: 'PartialObjectMetadataList'});
  await expect(viewer.getByRole('dialog')).toContainText('Of Services, only the first 500 objects were searched');
  await expect(viewer.getByRole('dialog')).toContainText('Failed to list Jobs.');
});

test('a link has a namespace, and a confined user is asked for one once', async ({newPage, namespace, kubectl}) => {
  const linked = await newPage();
  await linked.goto(await loginLink('-n', namespace));
  await expect(linked.getByLabel('Namespace', {exact: true})).toHaveValue(namespace);

  await kubectl('create', 'rolebinding', 'guest', '--clusterrole=view', '--serviceaccount=default:default');
  const page = await newPage();
  await page.goto('/ui/');
  await page.getByLabel('Token').fill(await kubectl('create', 'token', 'default', '-n', 'default'));
  await page.keyboard.press('Enter');
  await page.getByLabel('Your namespace').fill(namespace);
  await page.keyboard.press('Enter');
  await expect(page.locator('#usable-namespaces option')).toHaveAttribute('value', namespace);
  await page.goto('/ui/');
  await expect(page.getByLabel('Namespace', {exact: true})).toHaveValue(namespace);
});
