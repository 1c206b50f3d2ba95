import {button, confirmDialog, replaceText} from './editing';
import {MARKUP, busyboxSpec, expect, test} from './fixtures';

test('a pending pod is explained and fixed, and the fix is found in the history and undone', async (
  {page, namespace, apply, kubectl},
) => {
  const labels = {app: 'web'};
  const spec = {...busyboxSpec({main: 'sleep 3600'}), nodeSelector: {'kubernetes.io/os': 'plan9'}};
  await apply({
    apiVersion: 'apps/v1', kind: 'Deployment', metadata: {name: 'web'},
    spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
  });
  const user = await kubectl('auth', 'whoami', '-o', 'jsonpath={.status.userInfo.username}');
  const tab = (name: string | RegExp) => page.getByRole('navigation', {name: 'Tabs'}).getByRole('link', {name});
  const pods = (phase: string) => kubectl('get', 'pods', '-o', 'name', `--field-selector=status.phase=${phase}`);

  await test.step('find the reason', async () => {
    await page.goto(`/ui/r/core/pods?namespace=${namespace}`);
    await page.getByRole('link', {name: /^web-/}).click();
    await tab(/^Why/).click();
    await expect(page.getByRole('main')).toContainText('plan9');
  });

  await test.step('fix the Deployment', async () => {
    await tab('YAML').click();
    await page.getByRole('link', {name: 'edit Deployment web'}).click();
    await expect(page.getByRole('heading', {name: 'web', exact: true})).toBeVisible();
    await replaceText(page, 'os: plan9', 'os: linux');
    await button(page, 'Review changes').click();
    await expect(page.getByRole('dialog').locator('ins')).toHaveText('kubernetes.io/os: linux');
    expect(await kubectl('get', 'deployment', 'web', '-o', 'jsonpath={.metadata.generation}')).toBe('1');
    await kubectl('patch', 'deployment', 'web', '--subresource=status', '-p',
      JSON.stringify({status: {conditions: [{type: 'Audited', status: 'True'}]}}));
    await confirmDialog(page, 'Apply');
    await expect.poll(() => pods('Running')).toContain('web-');
  });

  await test.step('see who changed it', async () => {
    await page.getByRole('navigation', {name: 'Main'}).getByRole('link', {name: 'Changes'}).click();
    const change = page.getByRole('listitem').filter({hasText: 'keelson-console'});
    await expect(change).toContainText(user);
    await button(change, 'Differences of Deployment web').click();
    await expect(change.locator('del')).toHaveText('kubernetes.io/os: plan9');
    await change.getByRole('link', {name: 'web'}).click();
    await expect(page.getByRole('region', {name: 'Versions'}).locator('[aria-current=true]')).toContainText(user);
    await expect(page.locator('ins')).toHaveText('kubernetes.io/os: linux');
  });

  await test.step('undo it', async () => {
    await page.getByRole('region', {name: 'Versions'}).getByRole('button', {name: /^Created/}).click();
    await button(page, 'Restore this version').click();
    await expect(page.getByRole('dialog').locator('ins')).toHaveText('kubernetes.io/os: plan9');
    await confirmDialog(page, 'Restore');
    expect(await kubectl('get', 'deployment', 'web', '-o', 'jsonpath={..nodeSelector}')).toContain('plan9');
  });
});

test('the slider shows a namespace as it was, and a deleted Secret is restored from it', async (
  {page, namespace, apply, kubectl},
) => {
  const settings = (name: string, text: string) =>
    ({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name}, data: {text}});
  await apply(settings('changed', 'old'),
    {apiVersion: 'v1', kind: 'Secret', metadata: {name: 'deleted'}, stringData: {password: 'hunter2'}});
  await kubectl('delete', 'secret', 'deleted');
  await apply(settings('changed', MARKUP), settings('added', 'new'));
  const row = (name: string) => page.getByRole('listitem').filter({has: page.getByRole('link', {name, exact: true})});

  await page.goto(`/ui/history?namespace=${namespace}&view=past`);
  await expect(row('added')).toContainText('Unchanged');
  await page.getByRole('slider').press('Home');
  await expect(row('changed')).toContainText('Added since');
  await page.getByRole('slider').press('End');
  await expect(row('changed')).toContainText('Unchanged');
  await expect(async () => {
    const url = page.url();
    await button(page, 'Previous change').click();
    await expect(page).not.toHaveURL(url);
    await expect(page.getByRole('region', {name: 'Objects'})).toHaveAttribute('aria-busy', 'false');
    expect(await row('deleted').count()).toBe(1);
  }).toPass({intervals: [0]});

  await page.reload();
  await expect(row('deleted')).toContainText(/Deleted since.*deleted by/);
  await expect(row('added')).toContainText(/Added since.*created by/);
  await expect(row('changed')).toContainText(/Changed since.*updated by/);
  await button(page, 'Differences of ConfigMap changed').click();
  await expect(row('changed').locator('ins')).toContainText(MARKUP);

  await row('deleted').getByRole('link').click();
  await expect(page.getByRole('main')).toContainText('password: (hidden)');
  await expect(page.getByRole('main')).not.toContainText(btoa('hunter2'));
  await button(page, 'Reveal values').click();
  await expect(page.getByRole('main')).toContainText(btoa('hunter2'));
  await button(page, 'Restore this version').click();
  await confirmDialog(page, 'Restore');
  expect(await kubectl('get', 'secret', 'deleted', '-o', 'jsonpath={.data.password}')).toBe(btoa('hunter2'));
});
