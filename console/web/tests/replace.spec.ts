import {ApiError} from '../src/api/http';
import {rejectedLines} from '../src/views/yaml/rejections';
import {button, confirmDialog, editorOf, replaceText} from './editing';
import {busyboxSpec, expect, test} from './fixtures';

const UNSCHEDULED = {...busyboxSpec({main: 'sleep 3600'}), nodeSelector: {disk: 'tape'}};

test('a rejected field is found in lists, under keys with dots, and by its parent', () => {
  const text = ['---', '---', 'apiVersion: v1', 'kind: PodList', 'items:', '- metadata: {name: good}', '- metadata:',
    '    labels:', '      a: b', '      a.io/b: c', '  spec:', '    containers:', '    - name: one', '    - name: two',
  ].join('\n');
  const causes = [{field: 'metadata.labels[a.io/b]'}, {field: 'spec.containers[1].image'}];
  expect(rejectedLines(text, [undefined, new ApiError(422, '', {details: {causes}})])).toEqual([10, 14]);
});

test('a pod is replaced for an immutable field, but not by an invalid one', async (
  {page, namespace, apply, kubectl},
) => {
  await apply({apiVersion: 'v1', kind: 'Pod', metadata: {name: 'lone'}, spec: UNSCHEDULED});
  const stored = (field: string) => kubectl('get', 'pod', 'lone', '-o', `jsonpath={${field}}`);
  const uid = await stored('.metadata.uid');
  await page.goto(`/ui/r/core/pods/lone?namespace=${namespace}&tab=yaml`);
  await replaceText(page, 'disk: tape', 'disk: not valid');
  await button(page, 'Review changes').click();
  await expect(page.getByText('A new Pod with this text would be rejected')).toBeVisible();
  await expect(button(page, 'Replace…')).toBeHidden();

  await replaceText(page, 'disk: not valid', 'disk: drum');
  await button(page, 'Review changes').click();
  await expect(page.getByRole('alert').locator('pre')).toContainText(/\n\+.*drum/);
  await expect(page.locator('.cm-rejected')).toHaveText('disk: drum');
  await button(page, 'Replace…').click();
  await expect(page.getByRole('dialog').locator('ins')).toHaveText('disk: drum');
  await expect(page.getByRole('dialog')).not.toContainText(uid);
  expect(await stored('.metadata.uid')).toBe(uid);
  await confirmDialog(page, 'Replace');
  expect(await stored('.spec.nodeSelector.disk')).toBe('drum');
});

test('a replacement waits for finalizers, and its text outlives the object', async (
  {page, namespace, apply, kubectl},
) => {
  const metadata = {name: 'fixed', finalizers: ['example.com/hold']};
  await apply({apiVersion: 'v1', kind: 'ConfigMap', metadata, immutable: true, data: {color: 'red'}});
  const release = () => kubectl('patch', 'configmap/fixed', '--type=merge', '-p', '{"metadata":{"finalizers":null}}');
  const dialog = page.getByRole('dialog');
  try {
    await page.goto(`/ui/r/core/configmaps/fixed?namespace=${namespace}&tab=yaml`);
    await replaceText(page, 'color: red', 'color: green');
    await button(page, 'Review changes').click();
    await button(page, 'Replace…').click();
    await button(dialog, 'Replace').click();
    await expect(dialog).toContainText('Its finalizers: example.com/hold');
    await page.route(/\/configmaps\?fieldManager/,
      route => route.fulfill({status: 503, json: {message: 'not now'}}), {times: 1});
    await release();
    await expect(dialog.getByRole('alert')).toContainText('not now');
    await button(dialog, 'Cancel').click();
    await expect(page.getByText(/It was deleted/)).toBeVisible();

    const tabs = page.getByRole('navigation', {name: 'Tabs'});
    await tabs.getByText('History').click();
    await tabs.getByText('YAML').click();
    await button(page, 'Review changes').click();
    await button(page, 'Create again…').click();
    await confirmDialog(page, 'Create');
    expect(await kubectl('get', 'configmap/fixed', '-o', 'jsonpath={.data.color}')).toBe('green');
  } finally {
    await release().catch(String);
  }
  await page.goto(`/ui/r/core/configmaps/never?namespace=${namespace}`);
  await expect(page.getByText('The history has no record of it')).toBeVisible();
});

test('a claim warns of data loss, and an owned pod points to its owner', async ({page, namespace, apply}) => {
  const labels = {app: 'web'};
  await apply({
    apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: {name: 'data'},
    spec: {accessModes: ['ReadWriteOnce'], volumeName: namespace, resources: {requests: {storage: '1Mi'}}},
  }, {
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name: 'web'},
    spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec: UNSCHEDULED}},
  });
  await page.goto(`/ui/r/core/persistentvolumeclaims/data?namespace=${namespace}&tab=yaml`);
  await replaceText(page, '- ReadWriteOnce', '- ReadWriteMany');
  await button(page, 'Review changes').click();
  await button(page, 'Replace…').click();
  await expect(page.getByRole('dialog')).toContainText('You can lose data');
  await expect(button(page, 'Replace')).toBeDisabled();
  await page.getByLabel('Type its name').fill('data');
  await confirmDialog(page, 'Replace');

  await page.goto(`/ui/r/core/pods/web-0?namespace=${namespace}&tab=yaml`);
  await replaceText(page, 'disk: tape', 'disk: drum');
  await button(page, 'Review changes').click();
  await expect(page.getByRole('status').filter({hasText: 'cannot be changed in this way'}).getByRole('link'))
    .toHaveText('edit StatefulSet web');
  await expect(button(page, 'Replace…')).toBeHidden();
});

test('an exported List is created, and its last applied configuration is folded', async (
  {page, namespace, apply, kubectl},
) => {
  await apply({apiVersion: 'v1', kind: 'Pod', metadata: {name: 'copy'}, spec: UNSCHEDULED},
    {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'copy'}});
  const exported = await kubectl('get', 'pod/copy', 'configmap/copy', '-o', 'yaml');
  await kubectl('delete', 'pod/copy', 'configmap/copy');
  await page.goto(`/ui/create?namespace=${namespace}`);
  await editorOf(page).fill('a: 1\na: 2');
  await button(page, 'Review changes').click();
  await expect(page.locator('.cm-rejected')).toHaveText('a: 2');
  // Filling in over colored text makes Chromium copy its color into a style attribute, which the CSP reports.
  await editorOf(page).press('Control+a');
  await editorOf(page).press('Delete');
  await editorOf(page).fill(exported);
  await button(page, 'Review changes').click();
  await confirmDialog(page, 'Create');
  expect(await kubectl('get', 'pods', '-o', 'name')).toBe('pod/copy\n');

  await page.goto(`/ui/r/core/configmaps/copy?namespace=${namespace}&tab=yaml`);
  await expect(editorOf(page)).toContainText('last-applied-configuration');
  await apply({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'copy'}, data: {added: 'later'}});
  await expect(editorOf(page)).toContainText('added: later');
  await expect(editorOf(page)).not.toContainText('"kind"');
  await page.locator('.cm-foldPlaceholder').click();
  await expect(editorOf(page)).toContainText('"kind"');
});
