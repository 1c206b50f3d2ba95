// Every test gets its pages from here, so that the guard watches them.
// With KEELSON_CONSOLE_URL, `page` uses the console at that URL without logging in, as behind kubectl proxy.
import {test as base, expect, type BrowserContext, type Page} from '@playwright/test';
import {randomBytes} from 'node:crypto';
import {loginLink, run} from './cluster';
import {guard} from './guard';

export {busyboxPod, busyboxSpec, keelson} from './cluster';
export {MARKUP} from './guard';
export {expect};

interface Fixtures {
  /** The name of a new namespace. It is deleted after the test. */
  namespace: string;
  /** Runs kubectl in the namespace as the administrator, and returns its output. */
  kubectl: (...args: string[]) => Promise<string>;
  /** Applies objects or YAML in the namespace. */
  apply: (...manifests: (object | string)[]) => Promise<void>;
  /** A page that is not logged in. The fixture `page` is logged in as the administrator. */
  anonymous: Page;
  /** A page that is logged in as a service account with the role "view" in the namespace. */
  viewer: Page;
  /** What the guard has recorded. The test fails unless it is empty at the end. */
  violations: string[];
  /** Opens a page without cookies, for the console of the first server or of the given one. */
  newPage: (origin?: string) => Promise<Page>;
}

interface Login {
  origin: string;
  /** The cookie and the page's key. */
  state?: Awaited<ReturnType<BrowserContext['storageState']>>;
}

export const test = base.extend<Fixtures, {login: Login}>({
  // Tests share one login, because the command takes a second. So they must not log out of `page`.
  login: [async ({browser}, use) => {
    const given = process.env['KEELSON_CONSOLE_URL'];
    if (given) {
      return use({origin: new URL(given).origin});
    }
    const link = await loginLink();
    const context = await browser.newContext({ignoreHTTPSErrors: true});
    const page = await context.newPage();
    await page.goto(link);
    await expectLoggedIn(page);
    const state = await context.storageState();
    await context.close();
    await use({origin: new URL(link).origin, state});
  }, {scope: 'worker'}],

  baseURL: ({login}, use) => use(login.origin),
  storageState: ({login}, use) => use(login.state),

  // Playwright finds a fixture's dependencies in this pattern.
  // eslint-disable-next-line no-empty-pattern
  violations: async ({}, use) => {
    const violations: string[] = [];
    await use(violations);
    expect([...new Set(violations)]).toEqual([]);
  },

  context: async ({context, login, violations}, use) => {
    await guard(context, login.origin, violations);
    await use(context);
  },

  newPage: async ({browser, login, violations}, use) => {
    const contexts: BrowserContext[] = [];
    await use(async (origin = login.origin) => {
      const context = await browser.newContext({baseURL: origin, storageState: {cookies: [], origins: []}});
      contexts.push(context);
      await guard(context, origin, violations);
      return context.newPage();
    });
    await Promise.all(contexts.map(context => context.close()));
  },

  anonymous: async ({newPage}, use) => use(await newPage()),

  viewer: async ({newPage, namespace, apply, kubectl}, use) => {
    const account = {kind: 'ServiceAccount', name: 'viewer', namespace};
    await apply({apiVersion: 'v1', kind: account.kind, metadata: {name: account.name}}, {
      apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'RoleBinding', metadata: {name: account.name},
      roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view'}, subjects: [account],
    });
    const page = await newPage();
    await page.goto('/ui/');
    await page.getByLabel('Token').fill(await kubectl('create', 'token', account.name));
    await page.getByRole('button', {name: 'Log in', exact: true}).click();
    await expectLoggedIn(page);
    await use(page);
  },

  // eslint-disable-next-line no-empty-pattern
  namespace: async ({}, use) => {
    const name = `console-test-${randomBytes(3).toString('hex')}`;
    await run('kubectl', ['create', 'namespace', name]);
    // Pods are rejected until it exists.
    await expect(() => run('kubectl', ['-n', name, 'get', 'serviceaccount', 'default'])).toPass();
    await use(name);
    await run('kubectl', ['delete', 'namespace', name, '--wait=false', '--ignore-not-found']);
  },

  kubectl: ({namespace}, use) => use((...args) => run('kubectl', ['-n', namespace, ...args])),

  apply: ({namespace}, use) => use(async (...manifests) => {
    const documents = manifests.map(each => `---\n${typeof each === 'string' ? each : JSON.stringify(each)}\n`);
    await run('kubectl', ['-n', namespace, 'apply', '--validate=false', '-f', '-'], documents.join(''));
  }),
});

export function expectLoggedIn(page: Page): Promise<void> {
  return expect(page.getByRole('button', {name: 'Log out'})).toBeVisible();
}
