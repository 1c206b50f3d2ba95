import type {Page} from '@playwright/test';
import {readFile} from 'node:fs/promises';
import {MARKUP, busyboxPod, busyboxSpec, expect, test} from './fixtures';

const texts = (page: Page) => page.getByRole('log').locator('.log-text');

test('the logs of a workload are merged, followed and shown as text', async ({page, namespace, apply, kubectl}) => {
  const labels = {app: 'talk'};
  const spec = busyboxSpec({a: 'sleep 3600', b: `printf '\\033[31m%s\\033[0m\\n' '${MARKUP}'; sleep 3600`});
  await apply({
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name: 'talk'},
    spec: {serviceName: 'talk', selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
  });
  const write = (pod: string, container: string, command: string) =>
    kubectl('exec', pod, '-c', container, '--', 'sh', '-c', `${command} >/proc/1/fd/1`);
  await page.goto(`/ui/r/apps/statefulsets/talk?namespace=${namespace}&tab=logs`);
  await expect(texts(page)).toHaveText([MARKUP]);
  await kubectl('scale', 'statefulset/talk', '--replicas=2');
  await expect(texts(page)).toHaveText([MARKUP, MARKUP]);

  await write('talk-0', 'a', 'echo step 1');
  await write('talk-1', 'b', 'echo step 2');
  await write('talk-0', 'a', 'echo step 3');
  await page.getByLabel('Filter').fill('STEP');
  const merged = ['talk-0/a step 1', 'talk-1/b step 2', 'talk-0/a step 3'];
  await expect(page.locator('.log-line')).toHaveText(merged);
  // Now each log arrives in one piece, and only the times can give this order.
  await page.reload();
  await expect(page.locator('.log-line')).toHaveText(merged);

  const download = page.waitForEvent('download');
  await page.getByRole('button', {name: 'Download'}).click();
  const saved = await readFile(await (await download).path(), 'utf8');
  expect(saved.replace(/^\S+Z /gm, '')).toBe(`${merged.join('\n')}\n`);

  await page.getByLabel('Filter').clear();
  await page.getByLabel('Container').selectOption('a');
  await expect(texts(page)).toHaveText(['step 1', 'step 3']);
  await write('talk-0', 'a', 'seq 6000');
  await expect(texts(page).last()).toHaveText('6000');
  await expect(texts(page).last()).toBeInViewport();

  await page.getByRole('log').evaluate(log => log.scrollTo(0, 0));
  const resume = page.getByRole('button', {name: 'Paused'});
  await expect(texts(page)).toHaveCount(5000);
  await expect(page.getByText('5701', {exact: true}), 'older lines do not move the view').toBeInViewport();
  await write('talk-0', 'a', 'echo later');
  await resume.click();
  await expect(texts(page).last()).toHaveText('later');
  await expect(texts(page).last()).toBeInViewport();
});

test('a log resumes without duplicates, and continues after a restart', async ({page, namespace, apply, kubectl}) => {
  await apply(busyboxPod('once', 'echo same; echo same; until [ -e /stop ]; do sleep 0.1; done; echo bye'));
  // The first response ends after one line, as if its connection had been cut.
  await page.route(/\/log\?/, async route => {
    const log = await kubectl('logs', 'once', '--timestamps');
    await route.fulfill({body: log.slice(0, log.indexOf('\n') + 1)});
  }, {times: 1});
  await expect.poll(() => kubectl('logs', 'once').catch(String)).toContain('same');
  await page.goto(`/ui/r/core/pods/once?namespace=${namespace}&tab=logs`);
  await expect(texts(page)).toHaveText(['same', 'same']);

  // The container may exit before this command does.
  await kubectl('exec', 'once', '--', 'touch', '/stop').catch(String);
  await expect(texts(page)).toHaveText(['same', 'same', 'bye', 'same', 'same']);
  await page.getByLabel('Previous instance').check();
  await expect(texts(page)).toHaveText(['same', 'same', 'bye']);
});
