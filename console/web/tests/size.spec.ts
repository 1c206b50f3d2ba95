import {expect, test} from './fixtures';

test('the first view transfers at most 200 KB', async ({page}) => {
  await page.goto('/ui/');
  await expect(page.locator('[data-role=leader]')).toBeVisible();
  await expect(page.locator('.loading')).toHaveCount(0);
  // The API's responses grow with the cluster, so only the console's own files count.
  const sizes = await page.evaluate(() => performance.getEntries()
    .filter(entry => entry instanceof PerformanceResourceTiming)
    .filter(({name}) => new URL(name).pathname.startsWith('/ui/')).map(({transferSize}) => transferSize));
  const total = sizes.reduce((sum, size) => sum + size, 0);
  console.log(`first view: ${total} bytes in ${sizes.length} requests`);
  expect(Math.min(...sizes), 'nothing comes from a cache').toBeGreaterThan(0);
  expect(total).toBeLessThanOrEqual(200_000);
});
