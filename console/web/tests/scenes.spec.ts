// All scenes are one test: after a failed test, Playwright starts a new worker, which would create them all again.
import {spawnSync} from 'node:child_process';
import {run} from './cluster';
import {expectSmallFirstView} from './firstView';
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
  pending: number;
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
    const diagnosis = await diagnose('');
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
    await attempt(`${scene.name}: its namespace alone`, () => expectInNamespace(scene));
  }
  // One page shows all scenes; a page for each would take minutes.
  await attempt('the size of the overview', () => expectSmallFirstView(page));
  await promptly.poll(async () => {
    const rows = await page.locator('.problem').allInnerTexts();
    return right.filter(scene => !isShown(scene, rows)).map(({name}) => name);
  }, 'scenes that the overview shows wrongly').toEqual([]);
});

/** A step that fails makes the test fail, but does not stop it. */
async function attempt(title: string, step: () => Promise<void>): Promise<void> {
  await test.step(title, step).catch((error: unknown) => expect.soft(false, `${title}: ${String(error)}`).toBe(true));
}

async function diagnose(namespace: string): Promise<Diagnosis> {
  return JSON.parse(await run('kubectl', ['get', '--raw', `/keelson/v1/findings?namespace=${namespace}`])) as Diagnosis;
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

function expectInNamespace(scene: Scene): Promise<void> {
  return expect(async () => {
    const diagnosis = await diagnose(scene.namespace);
    expect(isRight(scene, diagnosis), describe(scene, diagnosis)).toBe(true);
    expect(diagnosis.findings, 'no findings of other scenes').toEqual(findingsOf(scene, diagnosis));
    if (scene.settles) {
      expect(diagnosis.pending).toBe(0);
    }
  }).toPass({timeout: 15_000});
}

/** `rows` has the visible text of each problem, which starts with its object. */
function isShown({namespace, finding, change}: Scene, rows: string[]): boolean {
  const [row, ...others] = rows.filter(text => new RegExp(`^\\w+ ${namespace}[/.\\s]`).test(text));
  if (finding === 'none' || !row) {
    return finding === 'none' && !row;
  }
  return others.length === 0 && row.replace(`${namespace}/`, '').startsWith(finding.object.replace('/', ' '))
    && new RegExp(finding.cause, 'm').test(row) && (!finding.change || !change || row.includes(`by ${change.user}`));
}
