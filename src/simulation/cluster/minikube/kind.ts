import { tryYaml } from '../../../yaml/index.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { readAll, type Tool } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { fail, type Invocation, type Workstation } from './command.ts';
import { loadImages } from './images.ts';
import { nodesOf } from './nodes.ts';
import { deleteCluster, startWith } from './start.ts';

const SUPPORTED =
  'Kubeglass simulates kind load docker-image, load image-archive, create cluster, delete cluster and get.';

/** The kind commands that courses use. Differs: every kind cluster name stands for the one cluster on the page. */
export const kindTool = (workstation: Workstation): Tool =>
  function* (call) {
    const { options, rest } = optionsOf(call.words, 'nv', ['name', 'nodes', 'config', 'image', 'wait']);
    const invocation = { ...workstation, call, options, args: rest.slice(2) };
    switch (options.has('help') || options.has('h') ? 'help' : rest.slice(0, 2).join(' ')) {
      case 'load docker-image':
      case 'load image-archive':
        return yield* loadImages(invocation, invocation.args);
      case 'create cluster':
        return yield* createCluster(invocation);
      case 'delete cluster':
        return yield* deleteCluster(invocation);
      case 'get clusters':
        return (call.out('kind\n'), 0);
      case 'get nodes':
        for (const { machine } of nodesOf(workstation.cluster)) call.out(`${machine.name}\n`);
        return 0;
      case 'version':
        return (call.out('kind v0.30.0+kubeglass\n'), 0);
      case '':
      case 'help':
        return (call.out(`${SUPPORTED}\n`), 0);
      default:
        return fail(call, `${rest.join(' ')} is not simulated. ${SUPPORTED}`);
    }
  };

function* createCluster(invocation: Invocation): Process<number> {
  const { call, options } = invocation;
  const path = options.get('config');
  const text = path === undefined ? '' : path === '-' ? yield* readAll(call.input) : call.files.read(call.path(path));
  if (text === undefined) return fail(call, `open ${path}: no such file or directory`);
  const config = tryYaml(text);
  if ('error' in config) return fail(call, `${path}: ${config.error.message}`);
  const nodes = (config.value as { nodes?: unknown } | null | undefined)?.nodes;
  call.err(
    `${kubeglassNote("kind uses this page's cluster and its names. Only the number of nodes is read from --config.")}\n`,
  );
  return yield* startWith(invocation, Array.isArray(nodes) ? nodes.length : 1);
}
