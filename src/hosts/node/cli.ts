// The entry of the bundle behind bin/kubeglass.mjs and its threads. It finds what features add by their file names, which
// only works in a bundle, so tests can't import this file.
import { parentPort } from 'node:worker_threads';
import { answerJob, type JobFile, type JobRequest } from '../../session/jobs/job.ts';
import type { Command } from './command.ts';
import type { ServerPlugin } from './plugin.ts';
import { printError } from './print.ts';
import { Thread } from './thread.ts';

const commands = import.meta.glob<{ readonly command: Command }>('../../features/*/command/*.command.ts');
const plugins = import.meta.glob<{ readonly plugin: ServerPlugin }>('../../features/*/server/*.plugin.ts');
const jobs = import.meta.glob<JobFile>('../../features/*/logic/*.job.ts');

/** Runs `kubeglass serve …`. `appFolder` contains the built page. */
export async function serve(argv: readonly string[], appFolder: string): Promise<void> {
  const { main } = await import('./main.ts');
  const { classesFolder } = await import('./data/saved-classes.ts');
  const loaded = await Promise.all(Object.values(plugins).map(async (load) => (await load()).plugin));
  await main(argv, appFolder, loaded, classesFolder());
}

/** Runs a feature's command, and returns its exit code. */
export async function runCommand(name: string, argv: readonly string[]): Promise<number> {
  const path = Object.keys(commands).find((file) => file.endsWith(`/${name}.command.ts`));
  if (path === undefined) throw new Error(`${name}: unknown command`);
  const { command } = await commands[path]!();
  try {
    return await command(argv, { openThread: (limits) => new Thread(new URL(import.meta.url), limits) });
  } catch (error) {
    printError(`kubeglass: ${(error as Error).message}`.split('\n'));
    return 1;
  }
}

parentPort?.on('message', (request: JobRequest) => {
  void answerJob(jobs, request, (reply) => parentPort!.postMessage(reply));
});
