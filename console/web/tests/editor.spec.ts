import {compare} from '../src/editor/compare';
import {fromJson, fromYaml, toJson, toYaml} from '../src/editor/yaml';
import {recreated} from '../src/views/yaml/recreated';
import {button, confirmDialog, editorOf, replaceText} from './editing';
import {MARKUP, expect, test} from './fixtures';
import {trackReviews} from './reviews';

test('YAML is read as the server reads it, and values survive a round trip', () => {
  expect(fromYaml('[yes, off, 0755, 0o17, 1e3, 1_000, 2026-01-31, 1:20, 100m]'))
    .toEqual([[true, false, 493, 15, 1000, 1000, '2026-01-31', '1:20', '100m']]);
  const json = String.raw`{"<<":{},"y":["on","0755","1e3","","~"," \n","a\r\nb",9223372036854775807]}`;
  expect(toJson(fromYaml(toYaml(fromJson(json)))[0])).toBe(json);
  expect(() => fromYaml('a: 1\na: 2')).toThrow(/line 2/);
});

test('a comparison that would take too long shows the changed part as replaced', () => {
  const numbers = Array.from({length: 40_000}, (_, index) => `${index}\n`);
  const [before, after] = [`same\n${numbers.join('')}`, `same\n${numbers.toReversed().join('')}`];
  const {lines, isCoarse} = compare(before, after);
  const textWithout = (type: string) => lines.filter(line => line.type !== type).map(line => line.text).join('');
  expect([isCoarse, lines[0]?.type]).toEqual([true, 'same']);
  expect(textWithout('added') === before && textWithout('removed') === after).toBe(true);
});

test('a recreated pod loses its identity, its stale owner and the node that the scheduler chose', () => {
  const ownerReferences = [{apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'gone', uid: '2'}];
  const metadata = {name: 'web', uid: '1', resourceVersion: '7', finalizers: ['orphan'], ownerReferences};
  const pod = {apiVersion: 'v1', kind: 'Pod', metadata, spec: {nodeName: 'a', hostname: 'web'}, status: {}};
  expect(recreated(pod, [], true))
    .toEqual({apiVersion: 'v1', kind: 'Pod', metadata: {name: 'web'}, spec: {hostname: 'web'}});
});

test('an edit keeps the changes of others, and does not overwrite a conflicting one', async (
  {page, namespace, kubectl},
) => {
  await kubectl('create', 'configmap', 'app', '--from-literal=color=red', `--from-literal=note=${MARKUP}`);
  const patch = (data: object) => kubectl('patch', 'configmap', 'app', '-p', JSON.stringify({data}));
  const stored = () => kubectl('get', 'configmap', 'app', '-o', 'jsonpath={.data.color} {.data.size}');
  await page.goto(`/ui/r/core/configmaps/app?namespace=${namespace}&tab=yaml`);
  await expect(editorOf(page)).toContainText(MARKUP);
  await expect(editorOf(page)).not.toContainText('managedFields');

  await replaceText(page, 'kind:', String.raw`imutable: true\nkind:`);
  await button(page, 'Review changes').click();
  await expect(page.getByRole('alert')).toContainText('unknown field "imutable"');
  await expect(page.locator('.cm-rejected')).toHaveText('imutable: true');
  page.once('dialog', dialog => void dialog.accept());
  await button(page, 'Discard').click();

  await replaceText(page, 'color: red', 'color: green');
  // The guard of the fixtures declines to leave.
  await page.getByRole('navigation', {name: 'Main'}).getByRole('link', {name: 'Changes'}).click();
  await patch({size: 'large'});
  await button(page, 'Review changes').click();
  await expect(page.getByRole('dialog').locator('ins')).toHaveText('color: green');

  await patch({color: 'blue'});
  await confirmDialog(page, 'Apply');
  await expect(page.getByRole('alert').getByRole('cell')).toHaveText(['data.color', 'blue', 'green']);
  expect(await stored()).toBe('blue large');
  await button(page, 'Keep my values').click();
  await expect(page.getByRole('dialog').locator('del')).toHaveText('color: blue');
  await confirmDialog(page, 'Apply');
  expect(await stored()).toBe('green large');
});

test('several objects are created, and a viewer can only read them', async ({page, viewer, namespace, kubectl}) => {
  await page.goto(`/ui/create?namespace=${namespace}`);
  await editorOf(page).fill(['one', 'two']
    .map(name => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, immutable: yes}`).join('\n---\n'));
  await editorOf(page).press('Control+Enter');
  await confirmDialog(page, 'Create');
  expect(await kubectl('get', 'configmap', 'one', 'two', '-o', 'jsonpath={..immutable}')).toBe('true true');
  await kubectl('label', 'configmap', 'one', 'tier=web');

  await viewer.goto(`/ui/r/core/configmaps/one?namespace=${namespace}&tab=yaml`);
  await expect(viewer.getByText('Read-only: you may not update this ConfigMap.')).toBeVisible();
  await expect(editorOf(viewer)).toHaveAttribute('aria-readonly', 'true');
  const reviewed = trackReviews(viewer);
  await viewer.goto(`/ui/r/core/configmaps/one?namespace=${namespace}&tab=history`);
  await viewer.getByRole('button', {name: /^Created/}).click();
  await expect(viewer.locator('ins').first()).toHaveText('apiVersion: v1');
  await reviewed('update', 'configmaps');
  await expect(button(viewer, 'Restore this version')).toBeHidden();
});
