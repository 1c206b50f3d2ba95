import type {Page} from '@playwright/test';
import {MARKUP, expect, test} from './fixtures';

const PODS = 10_000;
const ROUNDS = 5;
const COLUMNS = ['Name', 'Ready', 'Status', 'Restarts', 'Age'].map(name => ({name, type: 'string'}));

function row(index: number): object {
  const name = `pod-${String(index).padStart(5, '0')}`;
  const labels = {app: `app-${index % 100}`};
  return {
    cells: [name, '1/1', index === 7 ? MARKUP : 'Running', `${index % 997} (5m ago)`, '5m'],
    object: {metadata: {name, namespace: 'large', labels, creationTimestamp: new Date(Date.now() - 3e5).toISOString()}},
  };
}

/** The mean CPU time from an input until its frame is painted. Unlike elapsed time, it ignores other processes. */
async function cost(page: Page, input: (round: number) => void): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', {timeDomain: 'threadTicks'});
  const seconds = async (): Promise<number> =>
    (await session.send('Performance.getMetrics')).metrics.find(({name}) => name === 'TaskDuration')?.value ?? NaN;
  const start = await seconds();
  for (let round = 0; round < ROUNDS; round++) {
    await page.evaluate(input, round);
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve))));
  }
  const spent = await seconds() - start;
  await session.detach();
  return Math.round(1000 * spent / ROUNDS);
}

test('a table of 10,000 pods loads in pages, and renders only the rows in view', async ({page}) => {
  let pages = 0;
  await page.route(url => url.pathname === '/api/v1/namespaces/large/pods', async route => {
    const query = new URL(route.request().url()).searchParams;
    if (!query.has('watch')) { // The watch stays open without events.
      pages++;
      const first = Number(query.get('continue'));
      const end = Math.min(PODS, first + Number(query.get('limit') ?? PODS));
      await route.fulfill({json: {
        metadata: {resourceVersion: '1', continue: end < PODS ? String(end) : undefined}, columnDefinitions: COLUMNS,
        rows: Array.from({length: end - first}, (_, index) => row(first + index)),
      }});
    }
  });
  await page.goto('/ui/r/core/pods?namespace=large');
  await expect(page.getByRole('table')).toHaveAttribute('aria-rowcount', String(PODS + 1));
  await expect(page.getByText(MARKUP)).toBeVisible();
  expect(pages).toBeGreaterThan(1);
  await page.getByRole('link', {name: 'pod-00000'}).press('End');
  await expect(page.getByRole('link', {name: 'pod-09999'})).toBeFocused();
  await expect(page.getByRole('link', {name: 'pod-09999'})).toBeInViewport();
  expect(await page.locator('tbody tr').count()).toBeLessThan(60);

  const costs = {
    scroll: await cost(page, round => void document.querySelector('.row-table')?.scrollTo(0, round * 40_000)),
    sort: await cost(page, () => document.querySelector<HTMLElement>('th button')?.click()),
    search: await cost(page, round => {
      const search = document.querySelector('input[type=search]') as HTMLInputElement;
      search.value = `app=app-${round + 38}`;
      search.dispatchEvent(new Event('input'));
    }),
  };
  console.log(`Milliseconds of the main thread for one input, with ${PODS} pods:`, costs);
  await expect(page.getByText('100 of 10,000 objects')).toBeVisible();
  await expect(page.locator('tbody a').first()).toHaveText('pod-00042');
});
