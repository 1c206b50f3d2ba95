import {defineConfig} from '@playwright/test';
import {existsSync} from 'node:fs';
import {delimiter, join} from 'node:path';

const chromium = (process.env['PATH'] ?? '').split(delimiter).map(each => join(each, 'chromium')).find(existsSync);
if (!chromium) {
  throw new Error('chromium is not on the PATH: install the Debian package chromium');
}

export default defineConfig({
  testDir: 'tests',
  testIgnore: process.env['KEELSON_SCREENSHOTS'] ? [] : ['screenshots.spec.ts'],
  outputDir: '../target/playwright',
  workers: 1,
  retries: 0,
  reporter: 'list',
  // The limits are for a slow machine that runs other tests at the same time.
  timeout: 300_000,
  expect: {timeout: 90_000},
  use: {
    actionTimeout: 90_000,
    navigationTimeout: 90_000,
    viewport: {width: 1360, height: 860},
    // The browser does not know the cluster's CA.
    ignoreHTTPSErrors: true,
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: chromium,
      args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
        '--disable-component-update', '--disable-sync', '--no-proxy-server'],
    },
  },
});
