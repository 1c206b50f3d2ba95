import {MARKUP, busyboxSpec, expect, test} from './fixtures';
import {respondWithFailovers, respondWithReplicatedVolume, respondWithVolumes} from './outages';

const pendingPod = {
  apiVersion: 'v1', kind: 'Pod', metadata: {name: 'stuck'},
  spec: {...busyboxSpec({main: 'sleep 3600'}), nodeSelector: {disk: 'none'}},
};

test('the overview shows who leads, usage, a pending pod and its author', async ({page, namespace, apply, kubectl}) => {
  await page.goto(`/ui/?namespace=${namespace}`);
  await expect(page.locator('[data-role=leader]')).toContainText(/term \d+\s*revision \d+/);
  await expect(page.locator('[data-member]', {hasText: /Runs .*scheduler/})).toBeVisible();
  await expect(page.getByRole('img', {name: /^Memory in the last hour: at most \d+%$/}).first()).toBeVisible();

  await apply(pendingPod);
  const problem = page.getByRole('list', {name: 'Problems'}).getByRole('listitem').filter({hasText: 'Pod stuck'});
  await expect(problem.locator('.problem-cause')).toContainText(/selector|disk/i);
  await expect(problem.getByRole('link', {name: 'See why'}))
    .toHaveAttribute('href', `/ui/r/core/pods/stuck?namespace=${namespace}&tab=why`);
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

test('the overview shows recent failovers with the evidence, newest first', async ({page}) => {
  await respondWithFailovers(page);
  await page.goto('/ui/');
  await expect(page.getByRole('region', {name: 'Recent failovers'}).getByRole('listitem'))
    .toHaveText([/Server m3 stepped aside/, /Node node2 was fenced/, /Node node2 was lost.*does not respond/]);
});

test('the overview shows the age of volume backups, after the volumes without one', async ({page, namespace}) => {
  const time = '2020-01-02T00:00:00Z';
  await respondWithVolumes(page, namespace, time);
  await page.goto(`/ui/?namespace=${namespace}`);
  const card = page.getByRole('region', {name: 'Local volumes'});
  await expect(card).toContainText('1 of 2');
  await expect(card.getByRole('listitem'))
    .toHaveText([/^logs 1Gi on node1.*No backup.*Move to node3 in progress/, /^db.* ago$/]);
  await expect(card.locator('time')).toHaveAttribute('datetime', time);
});

test('the overview and a volume show the state of each replicated copy', async ({page, namespace}) => {
  await respondWithReplicatedVolume(page, namespace, 'Bound');
  await page.goto(`/ui/?namespace=${namespace}`);
  await expect(page.getByRole('region', {name: 'Local volumes'}))
    .toContainText(/Primary on node1.*Syncing 40% on node2/);

  await respondWithReplicatedVolume(page, namespace, 'Released');
  await page.goto('/ui/r/core/persistentvolumes/pv-db');
  await expect(page.getByRole('region', {name: 'Storage', exact: true}))
    .toContainText(/Deleting on node1.*Deleting on node2/);
});

test('a pod shows that no node enforces the fencing that it requests', async ({page, namespace, apply}) => {
  await apply({...pendingPod, metadata: {name: 'stuck', annotations: {'keelson.dev/fencing': 'true'}}});
  await page.goto(`/ui/r/core/pods/stuck?namespace=${namespace}`);
  await expect(page.getByText('Requested, but not enforced')).toBeVisible();
});

test('a viewer sees the problems of their namespace as text, and no errors', async ({viewer, apply, kubectl}) => {
  await expect(viewer.getByRole('heading', {name: /^(No problems found|Everything) in /})).toBeVisible();
  await apply({...pendingPod, spec: {...pendingPod.spec, schedulerName: 'none'}});
  const message = `0/1 nodes are available: 1 node(s) had untolerated taint {${MARKUP}}.`;
  const conditions = [{type: 'PodScheduled', status: 'False', reason: MARKUP, message}];
  await kubectl('patch', 'pod', 'stuck', '--subresource=status', '-p', JSON.stringify({status: {conditions}}));
  await expect(viewer.getByRole('heading', {name: '1 problem needs attention'})).toBeVisible();
  await expect(viewer.locator('.problem-cause')).toContainText(MARKUP);
  await expect(viewer.getByRole('main').locator('section h2'))
    .toHaveText(['1 problem needs attention', 'Recent changes', 'Workloads']);
  await expect(viewer.locator('.notice')).toHaveCount(0);
});
