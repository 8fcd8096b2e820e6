import type { InspectionOf } from '../../../protocol/insides/index.ts';
import { normalize } from '../../apimachinery/image-name.ts';
import { splitNames } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { type Files, isDirectory } from '../shell/world.ts';
import type { Tool, ToolCall } from '../tools/call.ts';
import { optionsOf } from '../tools/options.ts';
import { readAll } from '../shell/streams.ts';
import { archiveOf, imagesInArchive, shortName } from './image-archive.ts';
import { Builder } from './builder.ts';
import { isPodman, login, logout } from './login.ts';
import { buildFlagSupport } from './support.ts';
import { configOf, fetchLayers, type Line, manifestOf, push } from './transfer.ts';
import type { Variable } from './variables.ts';

/** The image build commands. They share one image store and differ only in naming and messages. */
export const builders = ['docker', 'nerdctl', 'podman', 'buildah'] as const;

const HELP = `Usage:  {} COMMAND

  build -t NAME[:TAG] [-f FILE] [--no-cache] PATH   Build an image from a Dockerfile
  images                                            List the images of this machine
  push NAME[:TAG]                                   Send an image to its registry, from where nodes pull it
  pull NAME[:TAG]                                   Fetch an image from its registry
  tag SOURCE TARGET                                 Give an image another name
  rmi NAME[:TAG]                                    Take a name away
  save -o FILE NAME[:TAG]...                        Write images to a tar archive
  load -i FILE                                      Read images from a tar archive
  login [-u USER] [-p PASSWORD] [REGISTRY]          Store credentials for a registry
  logout [REGISTRY]                                 Remove them
`;

/** Maps Docker commands that users type out of habit to their kubectl equivalents. */
const inCluster: Readonly<Record<string, string>> = {
  attach: 'kubectl attach -it POD',
  compose: 'kubectl apply -f examples/deployment.yaml',
  container: 'kubectl get pods',
  cp: 'kubectl cp POD:/path file',
  create: 'kubectl run NAME --image=IMAGE',
  exec: 'kubectl exec -it POD -- sh',
  inspect: 'kubectl describe pod POD',
  kill: 'kubectl delete pod POD --now',
  logs: 'kubectl logs POD',
  network: 'kubectl get services',
  node: 'kubectl get nodes',
  port: 'kubectl get services',
  ps: 'kubectl get pods',
  restart: 'kubectl rollout restart deployment NAME',
  rm: 'kubectl delete pod POD',
  run: 'kubectl run NAME --image=IMAGE',
  service: 'kubectl get services',
  stack: 'kubectl apply -f examples/deployment.yaml',
  start: 'kubectl run NAME --image=IMAGE',
  stats: 'kubectl top pods',
  stop: 'kubectl delete pod POD',
  top: 'kubectl top pods',
  volume: 'kubectl get pvc',
};

type Command = (call: ToolCall, line: Line, args: readonly string[]) => Process<number>;

const commands: Readonly<Record<string, Command>> = {
  build,
  bud: build,
  images,
  push: send,
  pull,
  tag,
  rmi,
  save,
  load,
};

const imageAliases = new Map(Object.entries({ rm: 'rmi', remove: 'rmi', list: 'images' }));

/** Runs one of `builders`. */
export function imageTool(line: Line): Tool {
  return function* (call) {
    const [program, ...rest] = call.words;
    const words = rest[0] === 'image' ? rest.slice(1) : rest[0] === 'buildx' ? rest.slice(1) : rest;
    const [given = 'help', ...args] = words;
    const isEarlier = call.world.leniency?.lacksLabTools;
    const name = (rest[0] === 'image' && !isEarlier && imageAliases.get(given)) || given;
    const command = Object.hasOwn(commands, name) ? commands[name] : name === 'ls' ? images : undefined;
    if (command && !(isEarlier && (command === save || command === load))) {
      const exitCode = yield* command(call, line, args);
      line.actor.inspect = (): InspectionOf<'kubectl'> => ({ images: [...line.store.images.keys()] });
      line.actor.touch();
      return exitCode;
    }
    // In an earlier session, a prompt would take the commands that follow it.
    if (/^log(in|out)$/.test(rest[0]) && !call.world.leniency?.misreadsMinikube)
      return name === 'login' ? yield* login(call) : logout(call);
    if (/^(--)?help$/.test(name)) return (call.out(HELP.replace('{}', program)), 0);
    if (/^(--)?version$/.test(name)) return (call.out(`${program} on the users' machine\n`), 0);
    call.err(
      Object.hasOwn(inCluster, name)
        ? `${program}: containers on this machine aren't simulated, so use the cluster. Try: ${inCluster[name]}\n`
        : `${program}: '${name}' is not supported by Kubeglass. See '${program} --help'.\n`,
    );
    return 1;
  };
}

const VALUED_FLAGS = splitNames(`tag file build-arg platform target progress label format network add-host cache-from
  cache-to secret ssh memory builder iidfile metadata-file no-cache-filter shm-size ulimit output build-context`);

/** `--build-arg NAME` without a value takes it from the environment. */
function buildArguments({ variables }: ToolCall, args: readonly string[]): readonly Variable[] {
  return args.flatMap((word, i) => {
    const given = args[i - 1] === '--build-arg' ? word : /^--build-arg=(.*)/s.exec(word)?.[1];
    const [name, value = variables.get(name)] = (given ?? '').split(/=(.*)/s) as [string, string?];
    return value === undefined ? [] : [{ name, value }];
  });
}

function* build(call: ToolCall, line: Line, args: readonly string[]): Process<number> {
  const { files: home, err, out } = call;
  const { options, rest } = optionsOf(['build', ...args], 'tfmo', VALUED_FLAGS);
  const isQuiet = options.has('q') || options.has('quiet');
  // Progress goes to stderr when piped, so that scripts don't read it, and to stdout on a terminal, so that it doesn't
  // look like an error.
  const progress = call.toTerminal ? out : err;
  const tell = isQuiet ? (text: string) => text.match(/Kubeglass note: .*\n/g)?.forEach((note) => err(note)) : progress;
  for (const flag of call.world.leniency?.ignoresBuildErrors ? [] : options.keys()) {
    const name = flag.length === 1 ? `-${flag}` : `--${flag}`;
    const { status, note } = buildFlagSupport.check(name);
    if (status === 'unknown') return (err(`unknown flag: ${name}\n`), 125);
    if (note !== undefined) err(`${note}\n`);
    if (status === 'unsupported') return 1;
  }
  // `-t shop`, `-t=shop` and `--tag shop`.
  const value = (letter: string, word: string): string | undefined =>
    options.get(letter)?.replace(/^=/, '') ?? options.get(word);
  const [program] = call.words;
  if (rest.length !== 1) return (err(`ERROR: "${program} build" requires exactly 1 argument.\n`), 1);
  const folder = call.path(rest[0]);
  if (!isDirectory(home, folder)) return (err(`ERROR: unable to prepare context: path "${rest[0]}" not found\n`), 1);
  const file = value('f', 'file');
  const dockerfile =
    home.read(file === undefined ? `${folder}/Dockerfile` : call.path(file)) ??
    (file === undefined ? home.read(`${folder}/Containerfile`) : undefined);
  if (dockerfile === undefined)
    return (
      err(
        `ERROR: failed to solve: failed to read dockerfile: open ${file ?? 'Dockerfile'}: no such file or directory\n`,
      ),
      1
    );
  const files = new Map(filesUnder(home, folder === '/' ? '' : folder, ''));
  const settings = {
    noCache: options.has('no-cache'),
    arguments: buildArguments(call, args),
    target: options.get('target'),
  };
  const built = yield* new Builder(line, { dockerfile, files, tell, ...settings }).run();
  if (typeof built === 'string') return (err(`ERROR: failed to solve: ${built}\n`), 1);
  const name = value('t', 'tag');
  const whole = newName(call, name ?? built.digest.slice(7, 19));
  line.store.make(whole, built);
  if (name === undefined || isQuiet) out(`${built.digest}\n`);
  else tell(`naming to ${whole} done\n`);
  return 0;
}

/** The full name for a new tag. Podman and Buildah put a name without a registry under `localhost/`. */
function newName(call: ToolCall, name: string): string {
  const whole = normalize(name);
  return isPodman(call) && whole.startsWith('docker.io/') && !name.startsWith('docker.io/')
    ? normalize(`localhost/${name}`)
    : whole;
}

/** The full name of an image on this machine. Podman and Buildah look under `localhost/` first. */
function storedName(call: ToolCall, { store }: Line, name: string): string {
  return store.images.has(newName(call, name)) ? newName(call, name) : store.resolve(name);
}

/** Lists the files under a folder recursively, with relative paths. */
function filesUnder(home: Files, folder: string, path: string): [string, string][] {
  return (home.list(`${folder}/${path}`.replace(/(.)\/$/, '$1')) ?? []).flatMap((name) => {
    const text = home.read(`${folder}/${path}${name}`);
    return text === undefined ? filesUnder(home, folder, `${path}${name}/`) : [[path + name, text]];
  });
}

function* images(call: ToolCall, { store }: Line): Process<number> {
  const { out } = call;
  out(`${'REPOSITORY'.padEnd(32)} ${'TAG'.padEnd(12)} ${'IMAGE ID'.padEnd(14)} SIZE\n`);
  for (const [name, { digest, sizeBytes }] of store.images) {
    const colon = name.lastIndexOf(':');
    const repository = name.slice(0, colon);
    const shown = isPodman(call) ? repository : shortName(repository);
    out(
      `${shown.padEnd(32)} ${name.slice(colon + 1).padEnd(12)} ${digest.slice(7, 19).padEnd(14)} ${(sizeBytes / 1_000_000).toFixed(1)}MB\n`,
    );
  }
  return 0;
}

/** `push NAME`, and Podman's `push NAME DESTINATION`. A name without a registry goes to docker.io. */
function* send(call: ToolCall, line: Line, args: readonly string[]): Process<number> {
  const { out, err } = call;
  const [name = '', destination = name] = optionsOf(['push', ...args]).rest;
  const whole = normalize(destination.replace(/^docker:\/\//, ''));
  const manifest = line.store.images.get(storedName(call, line, name));
  out(`The push refers to repository [${whole.slice(0, whole.lastIndexOf(':'))}]\n`);
  if (!manifest) return (err(`An image does not exist locally with the tag: ${name.split(':')[0]}\n`), 1);
  if (whole.startsWith('localhost/')) {
    err(`${call.words[0]}: no registry runs on localhost, so tag the image as you/NAME and push that.\n`);
    return 1;
  }
  line.store.claim(whole);
  const problem = yield* push(line, whole, manifest, out);
  if (problem !== undefined) return (err(`${problem}\n`), 1);
  out(`${whole.slice(whole.lastIndexOf(':') + 1)}: digest: ${manifest.digest} size: ${manifest.layers.length}\n`);
  return 0;
}

function* pull({ out, err }: ToolCall, line: Line, [name = '']: readonly string[]): Process<number> {
  const whole = normalize(name);
  const manifest = yield* manifestOf(line, whole);
  const bytes = typeof manifest === 'string' ? manifest : yield* fetchLayers(line, whole, manifest);
  if (typeof manifest === 'string' || typeof bytes === 'string')
    return (err(`Error response from daemon: ${bytes}\n`), 1);
  line.store.keep(whole, manifest);
  out(
    `Digest: ${manifest.digest}\nStatus: ${bytes === 0 ? 'Image is up to date' : 'Downloaded newer image'} for ${name}\n${whole}\n`,
  );
  return 0;
}

const noSuchImage = (call: ToolCall, name: string): number => {
  call.err(
    isPodman(call) ? `Error: ${name}: image not known\n` : `Error response from daemon: No such image: ${name}\n`,
  );
  return 1;
};

function* tag(call: ToolCall, line: Line, [from = '', to = '']: readonly string[]): Process<number> {
  const manifest = line.store.images.get(storedName(call, line, from));
  if (!manifest || to === '') return noSuchImage(call, from);
  const config = configOf(manifest, storedName(call, line, from));
  line.store.make(newName(call, to), call.world.leniency?.guessesImageContents ? manifest : { ...manifest, config });
  return 0;
}

function* rmi(call: ToolCall, line: Line, names: readonly string[]): Process<number> {
  let code = 0;
  for (const name of names) {
    if (line.store.images.delete(storedName(call, line, name))) call.out(`Untagged: ${name}\n`);
    else code = noSuchImage(call, name);
  }
  return code;
}

function* save(call: ToolCall, line: Line, args: readonly string[]): Process<number> {
  const { options, rest } = optionsOf(['save', ...args], 'o', ['output', 'format', 'platform']);
  const path = options.get('o')?.replace(/^=/, '') ?? options.get('output');
  if (rest.length === 0) return (call.err(`"${call.words[0]} save" requires at least 1 argument.\n`), 1);
  if (path === undefined && call.toTerminal)
    return (call.err('cowardly refusing to save to a terminal. Use the -o flag or redirect\n'), 1);
  const names: string[] = [];
  for (const name of rest) {
    const stored = storedName(call, line, name);
    // A repository without a tag stands for all of its tags.
    const prefix = /:[^/]*$/.test(name) ? undefined : stored.replace(/latest$/, '');
    const found = [...line.store.images.keys()].filter((one) => (prefix ? one.startsWith(prefix) : one === stored));
    if (found.length === 0) return noSuchImage(call, name);
    names.push(...found);
  }
  const archive = archiveOf(line.store, names);
  if (path === undefined) return (call.out(archive), 0);
  const problem = call.files.write(call.path(path), archive, false);
  return problem === undefined ? 0 : (call.err(`failed to save image: open ${path}: ${problem.toLowerCase()}\n`), 1);
}

function* load(call: ToolCall, { store }: Line, args: readonly string[]): Process<number> {
  const { options } = optionsOf(['load', ...args], 'i', ['input']);
  const path = options.get('i')?.replace(/^=/, '') ?? options.get('input');
  if (path === undefined && call.input.isTerminal)
    return (call.err('requested load from stdin, but stdin is empty\n'), 1);
  const archive = path === undefined ? yield* readAll(call.input) : call.files.read(call.path(path));
  if (archive === undefined) return (call.err(`open ${path}: no such file or directory\n`), 1);
  const loaded = imagesInArchive(store, archive, path ?? 'the input');
  if (typeof loaded === 'string') return (call.err(`Error: ${loaded}\n`), 1);
  for (const [name, manifest] of loaded) {
    store.keep(name, manifest);
    call.out(`Loaded image: ${isPodman(call) ? name : shortName(name)}\n`);
  }
  return 0;
}
