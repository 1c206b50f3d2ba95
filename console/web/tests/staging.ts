// Reads the manifests in scenes/, whose README has the format, and creates and removes their objects.
import {randomBytes} from 'node:crypto';
import {readFileSync, readdirSync} from 'node:fs';
import {parseAllDocuments} from 'yaml';
import {run} from './cluster';
import {expect} from './fixtures';

interface Header {
  finding: 'none' | {code: string; object: string; cause: string; change?: string};
  settles?: boolean;
  await?: string[];
  change?: {user: string; kubectl: string[]; await?: string[]};
}

interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: {name: string; namespace?: string; finalizers?: string[]};
}

export interface Scene extends Header {
  name: string;
  namespace: string;
  objects: Manifest[];
}

const DIRECTORY = new URL('scenes/', import.meta.url);

export function readScenes(): Scene[] {
  const prefix = `console-test-${randomBytes(2).toString('hex')}`;
  const chosen = new RegExp(process.env['KEELSON_SCENES'] ?? '');
  return readdirSync(DIRECTORY).filter(file => file.endsWith('.yaml') && chosen.test(file)).map(file => {
    const name = file.replace('.yaml', '');
    const namespace = `${prefix}-${name}`;
    const documents = parseAllDocuments(
      readFileSync(new URL(file, DIRECTORY), 'utf8').replaceAll('$NAMESPACE', namespace));
    expect(documents.flatMap(({errors}) => errors), file).toEqual([]);
    const [header, ...objects] = documents.map(document => document.toJS() as unknown) as [Header, ...Manifest[]];
    objects.filter(({metadata}) => !metadata.name.includes(namespace))
      .forEach(({metadata}) => metadata.namespace = namespace);
    return {...header, name, namespace, objects};
  });
}

export async function createNamespaces(scenes: Scene[]): Promise<void> {
  await kubectlOn(namespacesOf(scenes), 'create', '--validate=false');
  // Pods are rejected until their service account exists.
  await expect.poll(async () => (await run('kubectl', ['get', 'serviceaccounts', '-A',
    '--field-selector=metadata.name=default', '-o', 'jsonpath={.items[*].metadata.namespace}'])).split(' '))
    .toEqual(expect.arrayContaining(scenes.map(({namespace}) => namespace)));
}

/** kubectl goes on after an object that is rejected, and fails at the end. */
export function createObjects(scenes: Scene[]): Promise<void> {
  return kubectlOn(scenes.flatMap(({objects}) => objects), 'create', '--validate=false');
}

/** Waits for the first state of a scene, and takes its second step. */
export async function play({namespace, await: first, change}: Scene): Promise<void> {
  const wait = async (args?: string[]): Promise<unknown> =>
    args && run('kubectl', ['-n', namespace, 'wait', '--timeout=120s', ...args]);
  await wait(first);
  if (change) {
    await run('kubectl', ['-n', namespace, `--as=${change.user}`, '--as-group=system:masters', ...change.kubectl]);
    await wait(change.await);
  }
}

export async function remove(scenes: Scene[]): Promise<void> {
  const objects = scenes.flatMap(scene => scene.objects);
  await kubectlOn([...objects.filter(({metadata}) => !metadata.namespace), ...namespacesOf(scenes)],
    'delete', '--wait=false', '--ignore-not-found');
  await kubectlOn(objects.filter(({metadata}) => metadata.finalizers),
    'patch', '--type=merge', '-p', JSON.stringify({metadata: {finalizers: null}}));
  // Later specs expect a healthy cluster.
  await expect.poll(async () => {
    const left = await run('kubectl', ['get', 'namespaces', '-o', 'name']);
    return scenes.map(({namespace}) => namespace).filter(namespace => left.includes(namespace));
  }, {timeout: 120_000, intervals: [2000]}).toEqual([]);
}

function namespacesOf(scenes: Scene[]): Manifest[] {
  return scenes.map(({namespace}) => ({apiVersion: 'v1', kind: 'Namespace', metadata: {name: namespace}}));
}

async function kubectlOn(items: Manifest[], ...args: string[]): Promise<void> {
  if (items.length > 0) {
    await run('kubectl', [...args, '-f', '-'], JSON.stringify({apiVersion: 'v1', kind: 'List', items}));
  }
}
