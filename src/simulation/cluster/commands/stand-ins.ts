import type { StandInCommand } from '../../../protocol/commands.ts';
import { DEFAULT_STARTUP_SECONDS, STAND_IN_DIGEST } from '../../../protocol/stand-in.ts';
import { normalize } from '../../components/containerd/image-name.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { standInProgram } from './stand-in-program.ts';

/** Turns stand-ins on or off, and tells each running kubelet which images now run differently. */
export function setStandIns({ assembly, engine }: AssembledCluster, command: StandInCommand): void {
  const { standIns } = assembly;
  const { startupSeconds = DEFAULT_STARTUP_SECONDS, off = false } = command;
  const standIn = { digest: STAND_IN_DIGEST, program: standInProgram(startupSeconds * 1_000_000), startupSeconds };
  const names = command.images.map(normalize);
  const switched = new Set(names.filter((name) => standIns.has(name) === off));
  for (const name of names) {
    if (off) standIns.delete(name);
    else standIns.set(name, standIn);
  }
  assembly.registry.touch();
  const isSwitched = (image: string): boolean => switched.has(normalize(image));
  for (const actor of assembly.actors.values()) {
    const retry = actor.services.get('retry-images');
    if (retry)
      actor.spawn(retry(isSwitched, { from: actor, span: engine.span, kind: 'cri', cancelled: false } as never));
  }
}

/** The name of the command's mark on the timeline. */
export const standInMark = ({ off, startupSeconds = DEFAULT_STARTUP_SECONDS }: StandInCommand): string =>
  `stand-in ${off ? 'off' : `${startupSeconds}s`}`;

/** What the mark is about: `images/NAME`, or a count such as `12 images`. */
export const standInSubject = ({ images }: StandInCommand): string =>
  images.length === 1 ? `images/${images[0]}` : `${images.length} images`;
