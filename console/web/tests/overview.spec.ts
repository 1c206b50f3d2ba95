import {MARKUP, busyboxSpec, expect, test} from './fixtures';

const pendingPod = {
  apiVersion: 'v1', kind: 'Pod', metadata: {name: 'stuck'},
  spec: {...busyboxSpec({main: 'sleep 3600'}), nodeSelector: {disk: 'none'}},
};

test('the overview shows who leads, usage, a pending pod and its author', async ({page, namespace, apply, kubectl}) => {
  await page.goto(`/ui/?namespace=${namespace}&problems=all`);
  await expect(page.locator('[data-role=leader]')).toContainText(/term \d+\s*revision \d+/);
  await expect(page.locator('[data-member]', {hasText: /Runs .*scheduler/})).toBeVisible();
  await expect(page.getByRole('img', {name: /^Memory in the last hour: at most \d+%$/}).first()).toBeVisible();

  await apply(pendingPod);
  const problem = page.getByRole('link', {name: 'Pod stuck is pending'});
  await expect(problem).toContainText('node affinity/selector');
  await expect(problem).toHaveAttribute('href', `/ui/r/core/pods/stuck?namespace=${namespace}&tab=why`);
  const user = await kubectl('auth', 'whoami', '-o', 'jsonpath={.status.userInfo.username}');
  await expect(page.getByRole('region', {name: 'Recent changes'}).getByRole('listitem').first())
    .toContainText(new RegExp(`Pod stuck.*created by ${user}`));

  await kubectl('delete', 'pod', 'stuck');
  await expect(problem).toBeHidden();
});

test('the overview shows the failover mode', async ({page}) => {
  await page.goto('/ui/');
  await expect(page.getByRole('region', {name: 'Health'})).toContainText('failover: fast');
});

test('the overview shows lost and fenced machines with the evidence', async ({page}) => {
  // Real nodes in these states would disturb the other tests.
  const status = {conditions: [{type: 'Ready', status: 'Unknown', reason: 'MachineLost', message: 'No response.'}]};
  const items = [
    {metadata: {name: 'a', uid: 'a'}, status},
    {metadata: {name: 'b', uid: 'b'}, status, spec: {taints: [{key: 'keelson.dev/fenced', effect: 'NoSchedule'}]}},
  ];
  await page.route(url => url.pathname === '/api/v1/nodes' && !url.searchParams.has('watch'),
    route => route.fulfill({json: {metadata: {resourceVersion: '0'}, items}}));
  await page.route(url => url.pathname === '/keelson/v1/node-usage', route => route.fulfill({json: {samples: []}}));
  await page.goto('/ui/?problems=all');
  await expect(page.getByRole('link', {name: 'Node a is lost'})).toContainText('No response.');
  await expect(page.getByRole('link', {name: 'Node b is fenced'})).toContainText(/not renewed. No response/);
});

test('the overview shows the age of volume backups, after the volumes without one', async ({page, namespace}) => {
  const volume = (name: string, provisioner = 'local.keelson.dev', phase = 'Bound'): object => ({
    metadata: {name: `pv-${name}`, annotations: {'pv.kubernetes.io/provisioned-by': provisioner}},
    spec: {claimRef: {namespace, name}}, status: {phase},
  });
  const volumes = [volume('db'), volume('logs'), volume('remote', 'csi'), volume('old', undefined, 'Released')];
  const time = '2020-01-02T00:00:00Z';
  const catalog = [
    {metadata: {name: 'keelson-volume-pv-db'}, data: {record: JSON.stringify({copies: [{time}]})}},
    {metadata: {name: 'keelson-volume-pv-logs'}, data: {record: 'malformed'}},
  ];
  await page.route(url => url.pathname === '/api/v1/persistentvolumes',
    route => route.fulfill({json: {items: volumes}}));
  await page.route(url => url.searchParams.get('labelSelector') === 'keelson.dev/volume-backups',
    route => route.fulfill({json: {items: catalog}}));
  await page.goto(`/ui/?namespace=${namespace}`);
  const card = page.getByRole('region', {name: 'Volume backups'});
  await expect(card).toContainText('1 of 2');
  await expect(card.getByRole('listitem')).toHaveText([/^logs\s*No backup$/, /^db.* ago$/]);
  await expect(card.locator('time')).toHaveAttribute('datetime', time);
});

test('a pod shows that no node enforces the fencing that it requests', async ({page, namespace, apply}) => {
  await apply({...pendingPod, metadata: {name: 'stuck', annotations: {'keelson.dev/fencing': 'true'}}});
  await page.goto(`/ui/r/core/pods/stuck?namespace=${namespace}`);
  await expect(page.getByText('Requested, but not enforced')).toBeVisible();
});

test('a viewer sees the problems of their namespace as text, and no errors', async ({viewer, apply, kubectl}) => {
  await apply({...pendingPod, spec: {...pendingPod.spec, schedulerName: 'none'}});
  await expect(viewer.getByRole('heading', {name: /^Everything in .* is healthy$/})).toBeVisible();
  const conditions = [{type: 'PodScheduled', status: 'False', reason: MARKUP, message: MARKUP}];
  await kubectl('patch', 'pod', 'stuck', '--subresource=status', '-p', JSON.stringify({status: {conditions}}));
  await expect(viewer.getByRole('heading', {name: '1 problem needs attention'})).toBeVisible();
  await expect(viewer.locator('.problem-detail')).toHaveText(MARKUP);
  await expect(viewer.getByRole('main').locator('section h2'))
    .toHaveText(['1 problem needs attention', 'Recent changes', 'Workloads']);
  await expect(viewer.locator('.notice')).toHaveCount(0);
});
