import { outsideAddress, outsideNames, urlOf } from './address.ts';
import { DataDirectory } from './data/data-directory.ts';
import { openClass } from './data/saved-classes.ts';
import { writeKubeconfig } from './kubeconfig-file.ts';
import { kubeconfigFor } from './kubeconfig.ts';
import { parseServeOptions, type ServeOptions, UsageError } from './options.ts';
import type { ServerPlugin } from './plugin.ts';
import { printError } from './print.ts';
import { type RunningServer, type ServerSurroundings, startServer } from './server.ts';

function onCrash(error: unknown): void {
  console.error(error instanceof Error ? error.stack : String(error));
  process.exit(70);
}

/** Stopping is the only way to avoid acknowledging a change that isn't saved. */
function onDiskFailure({ message }: Error): void {
  console.error(`kubeglass: ${message}`);
  console.error("The server stopped because it can't save changes. Fix this and start it again to continue.");
  process.exit(74);
}

function closeOnSignal(server: RunningServer, data: DataDirectory | undefined): void {
  const stop = async (): Promise<void> => {
    await server.close();
    if (data) console.log(`Stopped. Everything is saved in ${data.path}`);
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => void stop());
}

const HOLLOW_NODES =
  "The nodes are hollow: they report pods as Running but don't pull images or run programs.\n" +
  'For nodes that do, start without --nodes, or use a --scenario file without "hollow: true".';

/** The startup message, with the URLs for this machine and for others. */
function greeting({ url, port, hooks }: RunningServer, { host, kubeconfig, session }: ServeOptions): string {
  const [scheme] = url.split(':');
  const outside = outsideAddress(host);
  const others = outsideNames(host).map((name) => urlOf(scheme!, name, port));
  return [
    `Kubeglass is at ${url}/${kubeconfig === undefined ? '' : `, its kubeconfig at ${kubeconfig}`}`,
    ...(others.length > 0 && others[0] !== url ? [`From other machines: ${others.join(', ')}`] : []),
    ...hooks.flatMap((one) => one.greeting?.(url, outside && urlOf(scheme!, outside, port)) ?? []),
    ...(session.topology.hollow ? [HOLLOW_NODES] : []),
  ].join('\n');
}

async function open(
  options: ServeOptions,
  surroundings: ServerSurroundings,
  data?: DataDirectory,
): Promise<RunningServer> {
  const server = await startServer(options, { ...surroundings, ...data?.surroundings });
  try {
    if (options.kubeconfig !== undefined) writeKubeconfig(options.kubeconfig, kubeconfigFor(server.apiUrl, server.pki));
    data?.record(server, onDiskFailure);
  } catch (error) {
    await server.close();
    throw error;
  }
  closeOnSignal(server, data);
  return server;
}

/** Opens the directory that the session is saved in, if there is one. `note` is for the startup message. */
function openData(options: ServeOptions, classesFolder: string | undefined): { data?: DataDirectory; note?: string } {
  if (options.data?.path !== undefined) return { data: new DataDirectory(options.data.path, options) };
  if (!options.class) return {};
  if (!options.data || !classesFolder) return { note: "This class isn't saved, so it ends when the server stops" };
  return openClass(classesFolder, options);
}

/**
 * Runs `kubeglass serve …`. `appFolder` contains the built page. Resolves once the server is listening. On failure,
 * prints the reason and resolves with undefined. Without `classesFolder`, only `--data` saves a class.
 */
export async function main(
  argv: readonly string[],
  appFolder: string,
  plugins: readonly ServerPlugin[] = [],
  classesFolder?: string,
): Promise<RunningServer | undefined> {
  try {
    const given = parseServeOptions(argv);
    const { data, note } = openData(given, classesFolder);
    if (data) process.once('exit', () => data.close());
    const options = data?.options ?? given;
    const server = await open(options, { appFolder, onCrash, plugins }, data);
    const isTokenOwn = !options.class && options.token !== given.token;
    const link =
      isTokenOwn && `Changes still require a token. Keep this link secret: ${server.url}/?token=${options.token}`;
    console.log([greeting(server, options), link, data?.summary, note].filter(Boolean).join('\n'));
    return server;
  } catch (error) {
    printError(`kubeglass: ${(error as Error).message}`.split('\n'));
    if (error instanceof UsageError) console.error('kubeglass --help lists the options');
    process.exitCode = 1;
    return undefined;
  }
}
