import type {Page} from '@playwright/test';
import {busyboxPod, expect, test} from './fixtures';

const tabs = (page: Page) => page.getByRole('navigation', {name: 'Tabs'}).getByRole('link');
const menu = (page: Page) => page.getByRole('navigation', {name: 'Main'}).getByRole('link');

test('a viewer of one namespace reads it, and is offered nothing else', async ({
  viewer, page: admin, namespace, apply, kubectl,
}) => {
  await apply(busyboxPod('seen', 'echo hello; sleep 3600'),
    {apiVersion: 'v1', kind: 'Secret', metadata: {name: 'hidden'}, stringData: {word: 'open'}});
  await kubectl('wait', '--for=condition=Ready', '--timeout=200s', 'pod/seen');
  // The history opens at the last edit, which must not be the binding.
  await kubectl('label', 'pod', 'seen', 'color=teal');
  await menu(viewer).getByText('Pods').click();
  await viewer.getByRole('link', {name: 'seen', exact: true}).click();
  await tabs(viewer).getByText('Logs').click();
  await expect(viewer.getByRole('log')).toHaveText('hello');
  await tabs(viewer).getByText('History').click();
  await expect(viewer.getByRole('main')).toContainText('color: teal');

  // The administrator's page shows that these locators can match.
  await admin.goto(viewer.url());
  for (const offer of [
    (page: Page) => page.getByRole('button', {name: 'Delete', exact: true}),
    (page: Page) => tabs(page).getByText('Terminal'),
    (page: Page) => menu(page).getByText('Secrets'),
    (page: Page) => menu(page).getByText('Nodes'),
    (page: Page) => menu(page).getByText('Store'),
  ]) {
    await expect(offer(admin)).toBeVisible();
    await expect(offer(viewer)).toHaveCount(0);
  }

  await menu(viewer).getByText('Changes').click();
  await expect(viewer.getByRole('link', {name: 'seen'}).first()).toBeVisible();
  await expect(viewer.getByRole('main')).not.toContainText('hidden');

  for (const path of [
    `r/core/secrets/hidden?namespace=${namespace}&tab=history`, 'r/core/pods?namespace=kube-system', 'store',
  ]) {
    await viewer.goto(`/ui/${path}`);
    await expect(viewer.getByText('You do not have permission').first(), path).toBeVisible();
  }
});
