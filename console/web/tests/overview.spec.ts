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
