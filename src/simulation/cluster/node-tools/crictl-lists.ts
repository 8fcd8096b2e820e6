import type { ContainerStats, Image } from '../../contracts/cri.ts';
import type { Process } from '../../engine/index.ts';
import { sizeText } from '../../userland/etcd/table.ts';
import { repositoryOf } from '../../userland/images/contents.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { type CriClient, CrictlError } from './cri-client.ts';
import { table } from './units.ts';

/** One crictl command. Options have their long names. */
export interface CrictlCommand {
  readonly call: ToolCall;
  readonly client: CriClient;
  readonly args: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}

const shortId = (id: string): string => id.replace('sha256:', '').slice(0, 13);
const stateName = (state: string): string =>
  state === 'SANDBOX_NOTREADY'
    ? 'NotReady'
    : state.replace(/^\w+_(\w)(\w+)/, (_, a: string, b: string) => a + b.toLowerCase());

function ago({ client }: CrictlCommand, atUs: number): string {
  const seconds = Math.floor((client.self.engine.nowUs - atUs) / 1_000_000);
  if (seconds < 1) return 'Less than a second ago';
  if (seconds < 60) return `${seconds} second${seconds === 1 ? '' : 's'} ago`;
  if (seconds < 120) return 'About a minute ago';
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} minutes ago`;
  const hours = Math.round(seconds / 3_600);
  return hours === 1 ? 'About an hour ago' : `${hours} hours ago`;
}

/** Name filters are regular expressions in crictl. Only `^`, `$` and `|` are simulated. */
function matches({ options }: CrictlCommand, option: string, text: string): boolean {
  const pattern = options.get(option) ?? '';
  if (!/^[\w.^$|-]*$/.test(pattern))
    throw new CrictlError(`Kubeglass simulates only ^, $ and | in --${option}. Use grep for other patterns.`);
  return pattern.split('|').some((part) => `^${text}$`.includes(part));
}

const hasState = ({ options }: CrictlCommand, state: string): boolean =>
  (options.get('state') ?? stateName(state)).toLowerCase() === stateName(state).toLowerCase();

/** Each row starts with the full ID, which is all that `--quiet` prints. */
function print({ call, options }: CrictlCommand, headings: string, rows: readonly (readonly string[])[]): void {
  const shown = options.has('latest') ? rows.slice(0, 1) : rows;
  if (options.has('quiet')) for (const [id] of shown) call.out(`${id}\n`);
  else call.out(table([headings.split(','), ...shown.map((row) => row.slice(1))]));
}

export function* ps(command: CrictlCommand): Process<void> {
  const { client, options } = command;
  const sandboxes = new Map((yield* client.sandboxes()).map((sandbox) => [sandbox.id, sandbox]));
  const rows = (yield* client.containers()).toReversed().flatMap((container) => {
    const { id, name, state, sandboxId, imageId, createdAtUs, attempt } = container;
    const { podName = '', podNamespace = '' } = sandboxes.get(sandboxId) ?? {};
    const isShown =
      (options.has('all') || options.has('state') || state === 'CONTAINER_RUNNING') &&
      hasState(command, state) &&
      matches(command, 'name', name) &&
      matches(command, 'namespace', podNamespace) &&
      id.startsWith(options.get('id') ?? '') &&
      sandboxId.startsWith(options.get('pod') ?? '');
    const cells = [shortId(id), shortId(imageId.replace(/.*@/, '')), ago(command, createdAtUs), stateName(state), name];
    return isShown ? [[id, ...cells, String(attempt), shortId(sandboxId), podName, podNamespace]] : [];
  });
  print(command, 'CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE', rows);
}

export function* pods(command: CrictlCommand): Process<void> {
  const rows = (yield* command.client.sandboxes())
    .toReversed()
    .filter(
      ({ podName, podNamespace }) => matches(command, 'name', podName) && matches(command, 'namespace', podNamespace),
    )
    .filter(({ id, state }) => hasState(command, state) && id.startsWith(command.options.get('id') ?? ''))
    .map(({ id, createdAtUs, state, podName, podNamespace, attempt, runtimeHandler = '(default)' }) => [
      id,
      shortId(id),
      ago(command, createdAtUs),
      stateName(state),
      podName,
      podNamespace,
      String(attempt),
      runtimeHandler,
    ]);
  print(command, 'POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME', rows);
}

export function* images(command: CrictlCommand): Process<void> {
  const [wanted = ''] = command.args;
  const rows = (yield* command.client.ask<readonly Image[]>({ method: 'ListImages' }))
    .flatMap((image) => image.repoTags.filter((name) => name.includes(wanted)).map((name) => ({ ...image, name })))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ id, name, sizeBytes }) => [
      id,
      repositoryOf(name),
      name.slice(repositoryOf(name).length + 1),
      shortId(id.replace(/.*@/, '')),
      sizeText(sizeBytes).replace(' ', ''),
    ]);
  print(command, 'IMAGE,TAG,IMAGE ID,SIZE', rows);
}

export function* stats(command: CrictlCommand): Process<void> {
  const rows = (yield* sampleStats(command))
    .filter(({ containerId }) => containerId.startsWith(command.args[0] ?? ''))
    .map(({ containerId, name, cpuMillicores, memoryBytes, writableLayerBytes }) => [
      containerId,
      shortId(containerId),
      name,
      (cpuMillicores / 10).toFixed(2),
      ...[memoryBytes, writableLayerBytes].map((bytes) => sizeText(bytes).replace(' ', '')),
    ]);
  print(command, 'CONTAINER,NAME,CPU %,MEM,DISK', rows);
}

const SAMPLE_US = 1_000_000;

/** Works out the CPU usage from two readings that are a second apart. */
function* sampleStats({ client }: CrictlCommand): Process<readonly ContainerStats[]> {
  const read = () => client.ask<readonly ContainerStats[]>({ method: 'ListContainerStats' });
  const first = yield* read();
  if (!first.some(({ cpu }) => cpu)) return first;
  yield SAMPLE_US;
  return (yield* read()).flatMap((now) => {
    const [from, to] = [first.find(({ containerId }) => containerId === now.containerId)?.cpu, now.cpu];
    return from && to ? [{ ...now, cpuMillicores: ((to.usageUs - from.usageUs) * 1_000) / (to.atUs - from.atUs) }] : [];
  });
}
