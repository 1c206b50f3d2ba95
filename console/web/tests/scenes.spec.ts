// All scenes are one test: after a failed test, Playwright starts a new worker, which would create them all again.
import type {Page} from '@playwright/test';
import {spawnSync} from 'node:child_process';
import {run} from './cluster';
import {expect, test} from './fixtures';
import {createNamespaces, createObjects, play, readScenes, remove, type Scene} from './staging';

interface Named {
  kind: string;
  namespace?: string;
  name: string;
}

interface Finding {
  code: string;
  object: Named;
  cause: string;
  change?: Named & {user: string};
}

interface Diagnosis {
  findings: Finding[];
}

/** The longest grace period of a scene, and time for its pods to start on a slow machine. */
const FINDINGS_MILLISECONDS = 150_000;
/** The server has the findings before the first page is opened. */
const promptly = expect.configure({timeout: 15_000});

const scenes = readScenes();

test.afterAll(() => remove(scenes));

test('the overview and keelson why name the cause of each scene, and none for a healthy one', async ({page}) => {
  test.setTimeout(480_000);
  await createNamespaces(scenes);
  await attempt('create the objects', () => createObjects(scenes));
  await Promise.all(scenes.map(scene => attempt(`${scene.name}: its steps`, () => play(scene))));

  const falseAlarms = new Set<string>();
  let wrong: Scene[] = [];
  await attempt('wait for the findings', () => expect.poll(async () => {
    const diagnosis = JSON.parse(await run('kubectl', ['get', '--raw', '/keelson/v1/findings'])) as Diagnosis;
    wrong = scenes.filter(scene => !isRight(scene, diagnosis));
    wrong.filter(({finding}) => finding === 'none').forEach(scene => falseAlarms.add(describe(scene, diagnosis)));
    return wrong.map(scene => describe(scene, diagnosis));
  }, {timeout: FINDINGS_MILLISECONDS, intervals: [3000]}).toEqual([]));
  expect.soft([...falseAlarms], 'findings that healthy scenes had at some time').toEqual([]);

  const right = scenes.filter(scene => !wrong.includes(scene));
  await attempt('keelson why', () => promptly.poll(() => {
    const diagnosis = why();
    return right.filter(scene => !isRight(scene, diagnosis)).map(scene => describe(scene, diagnosis));
  }).toEqual([]));
  for (const scene of right) {
    await attempt(`${scene.name}: the overview`, () => expectOverview(page, scene));
  }
});

/** A step that fails makes the test fail, but does not stop it. */
async function attempt(title: string, step: () => Promise<void>): Promise<void> {
  await test.step(title, step).catch((error: unknown) => expect.soft(false, `${title}: ${String(error)}`).toBe(true));
}

/** Its exit code says whether there are findings, so only the output counts. */
function why(): Diagnosis {
  const {stdout, stderr} = spawnSync(process.env['KEELSON'] ?? 'keelson', ['why', '-A', '-o', 'json'],
    {encoding: 'utf8', timeout: 60_000});
  expect(stdout, stderr).toContain('"findings"');
  return JSON.parse(stdout) as Diagnosis;
}

function findingsOf({namespace}: Scene, {findings}: Diagnosis): Finding[] {
  return findings.filter(({object}) => (object.namespace || object.name.split('.')[0]) === namespace);
}

function nameOf(object?: Named): string {
  return object ? `${object.kind}/${object.name}` : 'none';
}

function isRight(scene: Scene, diagnosis: Diagnosis): boolean {
  const {finding: wanted, change} = scene;
  const [found, ...others] = findingsOf(scene, diagnosis);
  if (wanted === 'none' || !found) {
    return wanted === 'none' && !found;
  }
  const blamesRightly = nameOf(found.change) === wanted.change && (!change || found.change?.user === change.user);
  return others.length === 0 && found.code === wanted.code && nameOf(found.object) === wanted.object
    && new RegExp(wanted.cause).test(found.cause) && (!wanted.change || blamesRightly);
}

function describe(scene: Scene, diagnosis: Diagnosis): string {
  const found = findingsOf(scene, diagnosis).map(({code, object, cause, change}) =>
    `${code} ${nameOf(object)}: ${cause} (change: ${nameOf(change)} by ${change?.user ?? 'nobody'})`);
  return `${scene.name}.yaml gives ${found.join(' and ') || 'no finding'}`;
}

async function expectOverview(page: Page, {namespace, finding, settles, change}: Scene): Promise<void> {
  await page.goto(`/ui/?namespace=${namespace}`);
  const health = page.getByRole('region', {name: 'Health'});
  const problems = health.getByRole('list', {name: 'Problems'}).getByRole('listitem');
  if (finding === 'none') {
    await promptly(health.getByRole('heading', {level: 2}))
      .toHaveText(settles ? /is healthy$|^No problems found/ : /is healthy$|^No problems found|^Waiting for \d/);
    return promptly(problems).toHaveCount(0);
  }
  await promptly(problems.locator('.problem-cause')).toHaveText([new RegExp(finding.cause)]);
  await promptly(problems.locator('.problem-cause')).toBeVisible();
  await promptly(problems).toContainText(finding.object.replace('/', ' '));
  if (finding.change && change) {
    await promptly(problems).toContainText(`by ${change.user}`);
  }
}
