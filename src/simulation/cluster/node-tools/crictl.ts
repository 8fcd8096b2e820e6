import { formatMicroTime } from '../../apimachinery/time.ts';
import { storeOf } from '../../components/containerd/store.ts';
import type { ExecResult, Image, RuntimeStatus, RuntimeVersion } from '../../contracts/cri.ts';
import { outputOf } from '../../contracts/kubelet.ts';
import { refuses } from '../../contracts/leniency.ts';
import type { Actor, Process } from '../../engine/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { CriClient, CrictlError } from './cri-client.ts';
import { type CrictlCommand, images, pods, ps, stats } from './crictl-lists.ts';
import { fail, rejectOptions, unsupported } from './units.ts';

const FOLLOW_US = 500_000;
const EXEC_TIMEOUT_SECONDS = 300;

type Run = (command: CrictlCommand) => Process<void>;

/** Runs a command once for each argument. */
const each = (run: (command: CrictlCommand, arg: string) => Process<string>): Run =>
  function* (command) {
    if (command.args.length === 0) throw new CrictlError('ID cannot be empty');
    for (const arg of command.args) command.call.out(`${yield* run(command, arg)}\n`);
  };

const json = (value: unknown): string => JSON.stringify(value, undefined, 2);

function* logs({ call, client, args: [prefix = ''], options }: CrictlCommand): Process<void> {
  const { id } = yield* client.container(prefix);
  const record = storeOf(client.self.machine).containers.get(id);
  if (!record) throw new CrictlError(`container "${id}" was removed`);
  const tail = Number(options.get('tail') ?? -1);
  if (!Number.isInteger(tail)) throw new CrictlError(`invalid value "${options.get('tail')}" for flag -tail`);
  const { log } = record;
  let printed = tail < 0 ? 0 : log.written - tail;
  for (;;) {
    for (const line of log.lines.slice(Math.max(0, log.lines.length - (log.written - printed))))
      call[line.isError ? 'err' : 'out'](outputOf([line]));
    printed = log.written;
    if (!options.has('follow') || !record.process?.running) return;
    yield FOLLOW_US;
  }
}

const inspect = each(function* ({ client }, prefix) {
  const container = yield* client.container(prefix);
  const { id, name, attempt, state, exitCode, reason, message = '', image, imageId, sandboxId } = container;
  const time = (us: number): string => (us > 0 ? formatMicroTime(us) : '0001-01-01T00:00:00Z');
  const times = {
    createdAt: time(container.createdAtUs),
    startedAt: time(container.startedAtUs),
    finishedAt: time(container.finishedAtUs),
  };
  const mounts = container.mounts?.map(({ containerPath, readOnly }) => ({ containerPath, readonly: readOnly }));
  const record = storeOf(client.self.machine).containers.get(id);
  const args = record?.program.words ?? [...container.command, ...container.args];
  return json({
    info: {
      pid: record?.process?.running ? record.process.pid : 0,
      sandboxID: sandboxId,
      runtimeSpec: { process: { args } },
    },
    status: {
      id,
      metadata: { attempt, name },
      state,
      ...times,
      exitCode,
      reason,
      message,
      image: { image },
      imageRef: imageId,
      mounts,
    },
  });
});

const inspectp = each(function* ({ client }, prefix) {
  const {
    id,
    attempt,
    podName: name,
    podNamespace: namespace,
    podUid: uid,
    state,
    createdAtUs,
    ip,
  } = yield* client.sandbox(prefix);
  const metadata = { attempt, name, namespace, uid };
  return json({ status: { id, metadata, state, createdAt: formatMicroTime(createdAtUs), network: { ip } } });
});

function* exec({ call, client, args: [prefix = '', ...command], options }: CrictlCommand): Process<void> {
  const { id } = yield* client.container(prefix);
  if (command.length === 0 || /^(\/bin\/)?(ba)?sh$/.test(command.join(' ')))
    throw new CrictlError(
      "Kubeglass doesn't simulate a shell in crictl exec. Give a command, or use kubectl exec -it.",
    );
  const request = { method: 'ExecSync', containerId: id, command, timeoutSeconds: EXEC_TIMEOUT_SECONDS } as const;
  const isTyped = refuses(call.world.leniency, 9);
  const { exitCode, stdout, stderr } = yield* client.ask<ExecResult>({ ...request, isTyped });
  call.out(stdout);
  call[options.has('tty') ? 'out' : 'err'](stderr);
  if (exitCode !== 0)
    throw new CrictlError(`execing command in container: command terminated with exit code ${exitCode}`);
}

const stop = each(function* ({ client }, prefix) {
  const { id } = yield* client.container(prefix);
  yield* client.ask({ method: 'StopContainer', containerId: id, timeoutSeconds: 0 });
  return prefix;
});

const rm = each(function* ({ client, options }, prefix) {
  const { id, state } = yield* client.container(prefix);
  if (state === 'CONTAINER_RUNNING') {
    if (!options.has('force')) throw new CrictlError(`container "${prefix}" is running, please stop it first`);
    yield* client.ask({ method: 'StopContainer', containerId: id, timeoutSeconds: 0 });
  }
  yield* client.ask({ method: 'RemoveContainer', containerId: id });
  return prefix;
});

function* stopSandbox({ client }: CrictlCommand, prefix: string): Process<string> {
  const { id } = yield* client.sandbox(prefix);
  for (const container of yield* client.containers())
    if (container.sandboxId === id && container.state === 'CONTAINER_RUNNING')
      yield* client.ask({ method: 'StopContainer', containerId: container.id, timeoutSeconds: 0 });
  yield* client.ask({ method: 'StopPodSandbox', sandboxId: id });
  return `Stopped sandbox ${prefix}`;
}

const rmp = each(function* (command, prefix) {
  const { id, state } = yield* command.client.sandbox(prefix);
  if (state === 'SANDBOX_READY' && !command.options.has('force'))
    throw new CrictlError(`pod sandbox "${prefix}" is running, please stop it first`);
  yield* stopSandbox(command, id);
  yield* command.client.ask({ method: 'RemovePodSandbox', sandboxId: id });
  return `Removed sandbox ${prefix}`;
});

const pull = each(function* ({ client }, image) {
  yield* client.ask({ method: 'PullImage', image });
  return `Image is up to date for ${(yield* client.ask<Image | null>({ method: 'ImageStatus', image }))?.id ?? image}`;
});

const rmi = each(function* ({ client }, name) {
  const all = yield* client.ask<readonly Image[]>({ method: 'ListImages' });
  const found =
    (yield* client.ask<Image | null>({ method: 'ImageStatus', image: name })) ??
    all.find(({ id }) => id === name || id.includes(`sha256:${name}`));
  if (!found) throw new CrictlError(`no such image ${name}`);
  yield* client.ask({ method: 'RemoveImage', image: found.repoTags[0] });
  return `Deleted: ${found.repoTags[0]}`;
});

function* version({ call, client }: CrictlCommand): Process<void> {
  const { runtimeName, runtimeVersion } = yield* client.ask<RuntimeVersion>({ method: 'Version' });
  call.out(
    `Version:  0.1.0\nRuntimeName:  ${runtimeName}\nRuntimeVersion:  ${runtimeVersion}\nRuntimeApiVersion:  v1\n`,
  );
}

function* info({ call, client }: CrictlCommand): Process<void> {
  const { runtimeReady, networkReady, reason, message } = yield* client.ask<RuntimeStatus>({ method: 'Status' });
  const conditions = [
    { type: 'RuntimeReady', status: runtimeReady, reason: '', message: '' },
    { type: 'NetworkReady', status: networkReady, reason, message },
  ];
  call.out(`${json({ status: { conditions } })}\n`);
}

/** Each command with its options. A letter before a colon is the short form. */
const commands: Readonly<Record<string, readonly [Run, string]>> = {
  ps: [ps, 'a:all q:quiet l:latest name namespace state id p:pod'],
  pods: [pods, 'q:quiet l:latest name namespace s:state id'],
  images: [images, 'q:quiet'],
  stats: [stats, ''],
  logs: [logs, 'f:follow tail'],
  inspect: [inspect, ''],
  inspectp: [inspectp, ''],
  exec: [exec, 'i:interactive t:tty'],
  stop: [stop, ''],
  rm: [rm, 'f:force'],
  stopp: [each(stopSandbox), ''],
  rmp: [rmp, 'f:force'],
  pull: [pull, ''],
  rmi: [rmi, ''],
  version: [version, ''],
  info: [info, ''],
};

/**
 * `crictl`, which talks to the container runtime without the kubelet or the API server.
 * Differs: crictl can't create pods or containers or run an interactive shell, and `inspect` prints only the main fields.
 */
export function* crictl(self: Actor, call: ToolCall): Process<number> {
  const global = optionsOf(call.words, 'r', ['runtime-endpoint'], true);
  const name = (global.rest[0] ?? 'help').replace(/^(image|img)$/, 'images');
  const names = Object.keys(commands).join(', ');
  if (global.options.has('version') || global.options.has('v'))
    return (call.out(`crictl version v${self.release.version}.0\n`), 0);
  if (name === 'help') return (call.out(`Usage: crictl COMMAND [OPTIONS] [ID]\nCommands: ${names}\n`), 0);
  if (!Object.hasOwn(commands, name)) return unsupported(call, `"${name}"`, `You can use ${names}.`);
  const [run, known] = commands[name];
  const parsed = optionsOf(global.rest, 'ps', ['name', 'namespace', 'state', 'id', 'pod', 'tail'], name === 'exec');
  const rejected =
    rejectOptions(call, global.options, 'r runtime-endpoint') ??
    rejectOptions(call, parsed.options, known.replaceAll(':', ' '));
  if (rejected) return rejected;
  const longNames = new Map(known.split(' ').map((pair) => pair.split(':') as [string, string]));
  const options = new Map([...parsed.options].map(([option, value]) => [longNames.get(option) ?? option, value]));
  const client = new CriClient(self, global.options.get('r') ?? global.options.get('runtime-endpoint'));
  try {
    yield* run({ call, client, args: parsed.rest, options });
    return 0;
  } catch (error) {
    if (error instanceof CrictlError) return fail(call, `FATA[0000] ${error.message}`);
    throw error;
  } finally {
    if (/^(rm|stopp|rmp)$/.test(name)) client.makeKubeletRelist();
  }
}
