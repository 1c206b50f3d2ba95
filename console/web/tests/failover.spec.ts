// Kills a server of the local cluster whose run directory is the absolute path KEELSON_RUN.
import type {Page} from '@playwright/test';
import {existsSync} from 'node:fs';
import {chmod} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {loginLink, run} from './cluster';
import {expect, test} from './fixtures';

const RUN = process.env['KEELSON_RUN'] ?? '';
const MEMBERS = ['m1', 'm2', 'm3'];

const kubeconfig = (member: string) => `--kubeconfig=${join(RUN, `${member}.kubeconfig`)}`;
/** A node restarts its server after a second, unless this script is not executable. */
const service = (member: string) => join(RUN, `node${member.slice(1)}`, 'services', 'member');

/** The script of the checkout that contains the run directory. */
function findDev(directory: string): string {
  const script = join(directory, 'dev');
  return existsSync(script) || directory === dirname(directory) ? script : findDev(dirname(directory));
}

async function kill(member: string): Promise<void> {
  await chmod(service(member), 0o644);
  const inNode = (...command: string[]) => run(findDev(RUN), ['node', member.slice(1), ...command]);
  await inNode('kill', '-9', (await inNode('pgrep', '-of', '[M]ain server')).trim());
}

async function restore(): Promise<void> {
  await Promise.all(MEMBERS.map(member => chmod(service(member), 0o755)));
  for (const member of MEMBERS) {
    await expect(() => run('kubectl', [kubeconfig(member), 'get', '--raw', '/readyz'])).toPass({timeout: 180_000});
  }
}

test.skip(!RUN, 'KEELSON_RUN names no cluster whose servers may be killed');
test.afterEach(restore);

test('the overview follows the death of the leader, whose own console reconnects', async ({page, newPage}) => {
  async function overviewOn(member: string): Promise<Page> {
    const link = await loginLink(kubeconfig(member));
    const opened = await newPage(new URL(link).origin);
    await opened.goto(link);
    await expect(opened.locator('[data-role=follower]')).toHaveCount(2);
    return opened;
  }
  await page.goto('/ui/');
  const leader = await page.locator('[data-role=leader]').getAttribute('data-member') ?? '';
  await page.close();
  const [own, other] = await Promise.all([overviewOn(leader), overviewOn(leader === 'm1' ? 'm2' : 'm1')]);
  const killed = `[data-member=${leader}]`;
  const successor = `[data-role=leader]:not(${killed})`;
  const banner = own.getByText('The connection to the server is lost');

  await kill(leader);
  await expect(other.locator(killed)).toHaveAttribute('data-role', 'unreachable');
  await expect(other.locator(successor)).toBeVisible();
  await expect(banner).toBeVisible();

  await restore();
  for (const each of [own, other]) {
    await expect(each.locator(killed)).toHaveAttribute('data-role', 'follower');
    await expect(each.locator(successor)).toBeVisible();
  }
  await expect(banner).toBeHidden();
});
