import type { ProgramSpec } from '../../contracts/programs.ts';
import { isFromPublisher } from './publishers.ts';

/** Marks in a catalog name. No image reference can contain them. */
const FOREIGN = '~';
const NO_SHELL = '@<no shell>';

/** Images without a shell, besides the simulated ones that declare `isBare`. */
const SHELL_LESS: readonly RegExp[] = [
  /(^|\/)distroless\/|[-:]distroless\b|-chiseled\b|(^|library\/)scratch(:|$)/,
  /(^|\/)chainguard\/(static|glibc-dynamic|jre|nginx|python)(:|@|$)/,
  /k8s(\.gcr)?\.io\/(.*\/)?(kube-(apiserver|controller-manager|scheduler|state-metrics)|kubectl|metrics-server|pause-\w+)(:|@|$)/,
  /(^|\/)(rancher\/kubectl|vish\/stress|kubernetesui\/[\w-]+|jetstack\/cert-manager-\w+|kaniko-project\/executor)(:|@|$)/,
];
const DEBUG_TAG = /:([^/]*-)?(debug|dev)\b[^/]*$/;

const names = new Map<string, string>();
const MAX_NAMES = 500;

/**
 * The name under which to look up an image's programs, tools and files. Those lookups go by the last part of the name,
 * so `acme/node:3` becomes `acme/~node:3`, which matches nothing. Never show the result to the user.
 */
export function catalogName({ image, leniency }: Pick<ProgramSpec, 'image' | 'leniency'>): string {
  if (leniency?.guessesImageContents) return image;
  let name = names.get(image);
  if (name === undefined) {
    if (names.size >= MAX_NAMES) names.clear();
    name = isFromPublisher(repositoryOf(image)) ? image : image.replace(/[^/]*$/, `${FOREIGN}$&`);
    if (SHELL_LESS.some((pattern) => pattern.test(image)) && !DEBUG_TAG.test(image)) name += NO_SHELL;
    names.set(image, name);
  }
  return name;
}

/** Whether a catalog name is that of an image without a shell or system tools. */
export const isDistroless = (name: string): boolean => name.endsWith(NO_SHELL);

/** Restores the repository, or its last part, from that of a catalog name. */
export const unmarked = (repository: string): string => repository.replace(FOREIGN, '');

/** `docker.io/library/nginx:1.25` → `docker.io/library/nginx`. */
export function repositoryOf(image: string): string {
  const name = image.split('@')[0];
  const colon = name.lastIndexOf(':');
  return colon > name.lastIndexOf('/') ? name.slice(0, colon) : name;
}
