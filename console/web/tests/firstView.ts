import type {Page} from '@playwright/test';
import {expect} from './fixtures';

/** Opens the overview in a new page. Its files and the first response of each API route must fit into 200 KB. */
export async function expectSmallFirstView(page: Page): Promise<void> {
  await page.goto('/ui/');
  await expect(page.locator('[data-role=leader]')).toBeVisible();
  await expect(page.locator('.loading')).toHaveCount(0);
  const responses = await page.evaluate(() => performance.getEntries()
    .filter(entry => entry instanceof PerformanceResourceTiming).map(({name, transferSize}) => ({name, transferSize})));
  // Polls repeat their URL, or ask for what is new.
  const sizes = responses
    .filter(({name}, index) => responses.findIndex(other => other.name === name) === index && !name.includes('since='))
    .map(({transferSize}) => transferSize);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  console.log(`first view: ${total} bytes in ${sizes.length} requests`);
  expect(Math.min(...sizes), 'nothing comes from a cache').toBeGreaterThan(0);
  expect(total).toBeLessThanOrEqual(200_000);
}
