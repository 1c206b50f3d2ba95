import {button, confirmDialog} from './editing';
import {MARKUP, expect, test} from './fixtures';

test('a key is created, edited, compared with its past and deleted', async ({page, namespace}) => {
  const dialog = page.getByRole('dialog');
  const value = page.getByRole('region', {name: 'Value'});
  const key = `/${namespace}/${MARKUP}\\xff`;
  await page.goto(`/ui/store?prefix=/${namespace}/`);
  await expect(page.getByText('Live', {exact: true})).toBeVisible();
  await button(page, 'New key').click();
  await dialog.getByLabel('Key', {exact: true}).fill(key);
  await dialog.getByLabel('Value').fill(MARKUP);
  await button(page, 'Create').click();
  await expect(value).toHaveText(MARKUP);
  await expect(page.getByRole('region', {name: 'Changes'}).getByRole('link')).toHaveText([key]);

  // Another tab changes the key while this one edits it.
  await button(page, 'Edit').click();
  const other = await page.context().newPage();
  await other.goto(page.url());
  await other.getByRole('button', {name: 'Edit', exact: true}).click();
  await other.getByRole('dialog').getByLabel('Value').fill('second');
  await other.getByRole('button', {name: 'Save'}).click();
  await expect(other.getByRole('region', {name: 'Value'})).toHaveText('second');
  await other.close();
  await button(page, 'Save').click();
  await expect(dialog.getByRole('alert')).toContainText('Nothing was changed');
  await button(page, 'Cancel').click();

  await page.getByRole('link', {name: 'Revisions'}).click();
  await expect(page.locator('.diff del')).toHaveText(MARKUP);
  await expect(page.locator('.diff ins')).toHaveText('second');
  await button(page, 'Delete').click();
  await dialog.getByRole('button', {name: 'Delete'}).click();
  await expect(page.getByText('This key does not exist')).toBeVisible();
  await page.getByRole('row', {name: /delete/}).getByRole('link').click();
  await expect(value).toHaveText('second');

  // The API server watches keys, and keeps events under leases.
  await page.getByRole('link', {name: 'Watchers'}).click();
  await expect(page.getByRole('cell', {name: '/registry/'}).first()).toBeVisible();
  await page.getByRole('link', {name: 'Leases'}).click();
  await page.getByRole('link', {name: /^[0-9a-f]{16}$/}).first().click();
  await expect(page.getByRole('region', {name: 'Lease', exact: true})).toContainText(/Granted TTL|has expired/);

  await page.getByRole('link', {name: 'v2 keys'}).click();
  await button(page, 'New key').click();
  await dialog.getByLabel('Key', {exact: true}).fill(`/${namespace}`);
  await dialog.getByLabel('Value').fill(MARKUP);
  await confirmDialog(page, 'Create');
  await page.getByRole('link', {name: namespace, exact: true}).click();
  await expect(value).toHaveText(MARKUP);
  await button(page, 'Delete').click();
  await confirmDialog(page, 'Delete');
  await expect(page.getByRole('link', {name: namespace, exact: true})).toBeHidden();
});

test('keys of Kubernetes have a warning, and a viewer does not see the store', async ({page, viewer, namespace}) => {
  await page.goto(`/ui/store?prefix=/registry/namespaces/${namespace}`);
  await page.getByRole('row').getByRole('link', {name: namespace, exact: true}).click();
  await expect(page.getByRole('region', {name: 'Value'})).toContainText(namespace);
  await page.getByRole('button', {name: 'Delete'}).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('changes the data of Kubernetes directly');
  await expect(dialog.getByRole('button', {name: 'Delete'})).toBeDisabled();

  await viewer.goto('/ui/store');
  await expect(viewer.getByText('You do not have permission')).toBeVisible();
});
