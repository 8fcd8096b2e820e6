import { readsInput } from '../../contracts/kubectl-input.ts';
import type { ProgramMain } from '../../contracts/programs.ts';
import { normal } from '../shell/world.ts';
import type { Family, Image, ImageProgram } from './image.ts';
import { mebibytes } from './serve.ts';

const kubectl: ImageProgram = ({ io, words, input, out, err, variables, folder }): ProgramMain =>
  io.kubectl({ words, input, out, err, variables, path: (name) => normal(name, folder) });
kubectl.readsInput = (words) => readsInput(words.slice(1), false);

const holding =
  (image: Image): Family =>
  () => ({
    ...image,
    programs: { kubectl },
    needs: { memoryBytes: mebibytes(20), cpuMillicores: 1 },
  });

/** Images whose entrypoint is kubectl, so the pod's arguments go to kubectl. */
export const kubectlImage = holding({ entrypoint: ['kubectl'], cmd: ['--help'] });
/** Images with a shell, kubectl and other tools. */
export const kubernetesTools = holding({ cmd: ['bash'] });
