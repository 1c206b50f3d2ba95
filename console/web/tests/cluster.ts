// The commands that tests run. KUBECONFIG names the cluster, and KEELSON the program (default: from the PATH).
import {execFile} from 'node:child_process';

const COMMAND_MILLISECONDS = 240_000;

/** Returns the standard output. The error of a failed command includes its standard error. */
export function run(program: string, args: string[], input = ''): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, {timeout: COMMAND_MILLISECONDS, maxBuffer: 64 << 20},
      (error, out) => error ? reject(error) : resolve(out));
    // A command that exits without reading its input is judged by its exit code.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

export function keelson(...args: string[]): Promise<string> {
  return run(process.env['KEELSON'] ?? 'keelson', args);
}

/** A new one-time link for the user of the kubeconfig. */
export async function loginLink(...flags: string[]): Promise<string> {
  const out = await keelson('console', '--url', ...flags);
  const link = /https?:\S+#ticket=\S+/.exec(out)?.[0];
  if (!link) {
    throw new Error(`keelson console printed no link: ${out}`);
  }
  return link;
}

/** A pod whose only container runs a script in busybox. It exits at once when it is deleted. */
export function busyboxPod(name: string, script = 'sleep 3600'): object {
  return {apiVersion: 'v1', kind: 'Pod', metadata: {name, labels: {app: name}}, spec: busyboxSpec({main: script})};
}

/** The spec of a pod with a container for each script. */
export function busyboxSpec(scripts: Record<string, string>): object {
  return {
    terminationGracePeriodSeconds: 0,
    containers: Object.entries(scripts)
      .map(([name, script]) => ({name, image: 'busybox:1.36', command: ['sh', '-c', script]})),
  };
}
