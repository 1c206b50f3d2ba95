import type {Page} from '@playwright/test';
import {readFile} from 'node:fs/promises';
import {parse} from '../src/views/logs/line';
import {MARKUP, busyboxPod, busyboxSpec, expect, test} from './fixtures';

const texts = (page: Page) => page.getByRole('log').locator('.log-text');

test('colors become spans that continue on the next line, and other escapes are dropped', () => {
  const line = parse('a\x1b[1;31mb\x1b[2K\x1b]0;title\x07c\x1b[m\x1b[>4;2md\x1b[38;5;46;48;2;0;0;200me\x1b[3', {});
  expect(line.text).toBe('abcde');
  expect(line.spans).toEqual(
    [{start: 1, classes: 'sgr-red sgr-bold'}, {start: 3, classes: ''}, {start: 4, classes: 'sgr-green sgr-on-blue'}]);
  expect(parse('\x1b[49mf\x1b[38:2::250:200:0mg', line.style).spans.map(span => span.classes))
    .toEqual(['sgr-green', 'sgr-yellow']);
  expect(parse('\x1b[31mx\x1b[32my'.repeat(1000), {}).spans).toHaveLength(201);
});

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
  await page.emulateMedia({colorScheme: 'dark'});
  await expect(texts(page).locator('span')).toHaveCSS('color', 'rgb(255, 141, 141)');
  await page.emulateMedia({colorScheme: 'light'});
  await expect(texts(page).locator('span')).toHaveCSS('color', 'rgb(185, 35, 44)');
  await kubectl('scale', 'statefulset/talk', '--replicas=2');
  await expect(texts(page)).toHaveText([MARKUP, MARKUP]);

  await write('talk-0', 'a', 'echo step 1');
  await write('talk-1', 'b', String.raw`printf 'st\033[32mep\033[0m 2\n'`);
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
  await page.goto(`/ui/r/core/pods/once?namespace=${namespace}&tab=logs&container=main&previous=true`);
  await expect(page.getByLabel('Container')).toHaveValue('main');
  await expect(texts(page)).toHaveText(['same', 'same', 'bye']);
});
