import { compareStrings } from '../../apimachinery/equality.ts';
import { normalize } from '../../apimachinery/image-name.ts';
import { storeOf } from '../../components/containerd/store.ts';
import type { ImageManifest } from '../../contracts/registry.ts';
import type { Process } from '../../engine/index.ts';
import { imagesInArchive } from '../../userland/build/image-archive.ts';
import type { Tool } from '../../userland/terminal/index.ts';
import { fail, flagValue, type Invocation, isEarlier, type Workstation } from './command.ts';
import { copyImage, mainNode, nodesOf } from './nodes.ts';
import { needs } from './preconditions.ts';

const ACTIVE = 'MINIKUBE_ACTIVE_DOCKERD';

/** The images that a name or the path of a `docker save` archive stands for, or an error message. */
function imagesNamed(
  { call, docker: { store } }: Invocation,
  name: string,
): ReadonlyMap<string, ImageManifest> | string {
  const manifest = store.images.get(store.resolve(name));
  if (manifest) return new Map([[normalize(name), manifest]]);
  const archive = call.files.read(call.path(name));
  if (archive === undefined) return `the image '${name}' was not found. Run docker build or docker pull first.`;
  return imagesInArchive(store, archive, name);
}

/** Copies images from the terminal's machine to every node, or to those in `--nodes`, without a registry. */
export function* loadImages(invocation: Invocation, names: readonly string[]): Process<number> {
  const { call, cluster, options } = invocation;
  const chosen = flagValue(options, 'nodes')?.split(',');
  const machines = nodesOf(cluster).flatMap(({ machine }) => (chosen?.includes(machine.name) === false ? [] : machine));
  const unknown = chosen?.find((name) => !machines.some((machine) => machine.name === name));
  if (unknown !== undefined) return fail(call, `unknown node: "${unknown}"`);
  const off = machines.find(({ powered }) => !powered);
  if (off)
    return fail(
      call,
      `${off.name} is powered off. ${cluster.topology.minikube ? 'Run minikube start' : 'Power it on'}, and try again.`,
    );
  if (names.length === 0) return fail(call, 'name the image to load.');
  for (const name of names) {
    const images = imagesNamed(invocation, name);
    if (typeof images === 'string') return fail(call, images);
    for (const [whole, manifest] of images) for (const machine of machines) copyImage(machine, whole, manifest);
  }
  return 0;
}

/** `minikube image`, and the older `minikube cache`. */
export function* image(invocation: Invocation): Process<number> {
  const { call, cluster, options } = invocation;
  const [verb, ...names] = invocation.args;
  const stores = nodesOf(cluster).flatMap(({ machine }) =>
    machine.powered || isEarlier(invocation) ? [storeOf(machine)] : [],
  );
  switch (verb === 'load' && (options.has('pull') || options.has('remote')) ? 'pull' : verb) {
    case 'load':
      return yield* loadImages(invocation, names);
    case 'add':
    case 'pull':
      for (const name of names) if ((yield* call.call(['docker', 'pull', name], { out: () => {} })) !== 0) return 1;
      return yield* loadImages(invocation, names);
    case 'build': {
      const [tag, file] = [flagValue(options, 't', 'tag'), flagValue(options, 'f', 'file')];
      if (tag === undefined) return fail(call, 'name the image with -t NAME.');
      const exitCode = yield* call.call([
        'docker',
        'build',
        '-t',
        tag,
        ...(file ? ['-f', `${names[0]}/${file}`] : []),
        ...names,
      ]);
      return exitCode === 0 ? yield* loadImages(invocation, [tag]) : exitCode;
    }
    case 'ls':
    case 'list':
      for (const name of [...new Set(stores.flatMap(({ images }) => [...images.keys()]))].sort(compareStrings))
        call.out(`${name}\n`);
      return 0;
    case 'rm':
    case 'remove':
      for (const store of stores) for (const name of names) store.removeImage(normalize(name));
      return 0;
    default:
      return fail(call, 'only "image load", "build", "pull", "ls" and "rm" are simulated.');
  }
}

export function* dockerEnv(invocation: Invocation): Process<number> {
  const { call, options } = invocation;
  if (options.has('u') || options.has('unset')) return (call.out(`unset ${ACTIVE};\n`), 0);
  return yield* needs('host', printDockerEnv)(invocation);
}

function* printDockerEnv({ call }: Invocation): Process<number> {
  call.out(
    `export ${ACTIVE}="minikube"\n\n# To build images for minikube's node, run:\n# eval $(minikube -p minikube docker-env)\n`,
  );
  return 0;
}

/**
 * After `eval $(minikube docker-env)`, the images that `tool` builds, tags, pulls or loads are on the node too.
 * Differs: with `minikube docker-env`, `docker images` still lists the terminal's images instead of the node's.
 */
export const withDockerEnv = (tool: Tool, { cluster, docker: { store } }: Workstation): Tool =>
  function* (call) {
    if (!call.variables.get(ACTIVE)) return yield* tool(call);
    const before = new Map(store.images);
    const exitCode = yield* tool(call);
    const nodes = cluster.topology.minikube ? [mainNode(cluster)!] : nodesOf(cluster);
    for (const [name, manifest] of store.images)
      if (before.get(name) !== manifest) for (const { machine } of nodes) copyImage(machine, name, manifest);
    return exitCode;
  };
