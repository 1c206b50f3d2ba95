import type {Page} from '@playwright/test';
import {loginLink} from './cluster';
import {MARKUP, busyboxPod, expect, expectLoggedIn, test} from './fixtures';

/** The header with the key of a page that shows the console. */
async function keyHeader(page: Page): Promise<Record<string, string>> {
  return {'X-Keelson-Console': await page.evaluate(() => localStorage.getItem('keelson-page-key') ?? '')};
}

test('a link logs in once, and logging out ends the session', async ({anonymous: page, newPage}) => {
  const link = await loginLink();
  await page.goto(link);
  await expectLoggedIn(page);
  expect(page.url()).not.toContain('ticket');
  const cookies = await page.context().cookies();
  expect(cookies).toMatchObject([
    {name: expect.stringMatching(/^__Host-/), httpOnly: true, secure: true, sameSite: 'Strict', path: '/'}]);

  const second = await newPage();
  await second.goto(link);
  await expect(second.getByRole('alert')).toContainText('link');
  await expect(second.getByLabel('Token')).toBeVisible();

  await second.context().addCookies(cookies);
  const key = await keyHeader(page);
  const withCopy = async (headers = key) => (await second.request.get('/api/v1/namespaces', {headers})).status();
  expect(await withCopy({'X-Keelson-Console': '1'}), 'the cookie alone is not enough').toBe(401);
  expect(await withCopy()).toBe(200);
  await page.getByRole('button', {name: 'Log out'}).click();
  await expect(page.getByLabel('Token')).toBeVisible();
  expect(await page.context().cookies()).toEqual([]);
  await expect.poll(withCopy).toBe(401);
});

test('a wrong token is refused', async ({anonymous: page}) => {
  await page.goto('/ui/');
  await page.getByLabel('Token').fill(MARKUP);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('token');
  expect(await page.context().cookies()).toEqual([]);
});

test('a link cannot choose the text of an error', async ({anonymous: page}) => {
  await page.goto('/ui/#error=Call%20us');
  await expect(page.getByRole('alert')).toHaveText('Single sign-on failed. Try again.');
  await page.goto('/ui/#error=denied');
  await expect(page.getByRole('alert')).toContainText('The provider refused');
});

test('only the console can write with its cookie', async ({page, login, namespace, kubectl}) => {
  const create = async (name: string, headers: Record<string, string>) => (await page.request.post(
    `/api/v1/namespaces/${namespace}/secrets`, {headers, data: {metadata: {name}}})).status();
  await page.goto('/ui/');
  const key = await keyHeader(page);
  expect(await create('own', {...key, Origin: login.origin})).toBe(201);
  const otherPort = Object.assign(new URL(login.origin), {port: '1'}).origin;
  expect([401, 403]).toContain(await create('other-port', {...key, Origin: otherPort}));
  expect([401, 403]).toContain(await create('opaque', {...key, Origin: 'null'}));
  expect([401, 403]).toContain(await create('form', {Origin: login.origin}));
  expect(await kubectl('get', 'secrets', '-o', 'name')).toBe('secret/own\n');
});

test("a pod's page gets neither the cookie nor the origin", async ({page, baseURL, namespace, apply, kubectl}) => {
  await apply(busyboxPod('web', String.raw`mkdir -p /www/cgi-bin && cd /www && cat >cgi-bin/page <<'END'
#!/bin/sh
printf 'Content-Type: text/html\r\n\r\n<p>cookies: %s.</p>' "$HTTP_COOKIE"
END
chmod +x cgi-bin/page && exec httpd -f -p 8080`));
  const path = `/api/v1/namespaces/${namespace}/pods/web:8080/proxy/cgi-bin/page`;
  await expect(() => kubectl('get', '--raw', path)).toPass();
  await page.context().addCookies([{name: 'other', value: 'kept', url: baseURL}]);
  expect(await page.context().cookies()).toHaveLength(2);
  expect((await page.goto(path))?.status(), 'a session gives no access to the proxy').toBe(403);

  await kubectl('create', 'rolebinding', 'edit', '--clusterrole=edit', `--serviceaccount=${namespace}:default`);
  await page.setExtraHTTPHeaders({Authorization: `Bearer ${(await kubectl('create', 'token', 'default')).trim()}`});
  await page.goto(path);
  await expect(page.getByText('cookies:')).toHaveText('cookies: other=kept.');
  expect(await page.evaluate(() => self.origin)).toBe('null');
});
