import { imagesModule, toolsModule } from '../lazy.ts';
import { readAll } from '../shell/streams.ts';
import { baseName } from '../shell/world.ts';
import type { ContainerCall, ContainerTool } from '../tools/call.ts';
import { coredns } from './coredns.ts';
import type { Family, Image, ImageProgram, ProgramCall } from './image.ts';
import { nginx } from './nginx.ts';
import { pause } from './pause.ts';
import { redis } from './redis.ts';
import { isDistroless, repositoryOf } from './contents.ts';

/**
 * The images that the default cluster runs, by the last part of their repository's name. The rest are in
 * `imagesModule`.
 */
const basicFamilies: ReadonlyMap<string, Family> = new Map<string, Family>([
  ['coredns', coredns],
  ['nginx', nginx],
  ['pause', pause],
  ['redis', redis],
]);

export const isBasicImage = (name: string): boolean => basicFamilies.has(baseName(repositoryOf(name)));

const made = new Map<string, Image>();
const MOST = 500;

/** Returns the image with this `catalogName`, including unlisted ones. Results are cached by name. */
export function imageOf(name: string): Image {
  let image = made.get(name);
  if (!image) {
    if (made.size >= MOST) made.clear();
    const repository = repositoryOf(name);
    const tag = name.slice(repository.length).split('@')[0].slice(1) || 'latest';
    const last = repository.slice(repository.lastIndexOf('/') + 1);
    const family = basicFamilies.get(last) ?? imagesModule.get().familyOf(last, repository);
    image = family(tag, repository);
    if (isDistroless(name)) image = { ...image, isBare: true };
    made.set(name, image);
  }
  return image;
}

/** The entrypoint script that many images use. */
export const ENTRYPOINT = 'docker-entrypoint.sh';

/** Finds one of the image's own programs, including its entrypoint script. */
function ownProgram({ programs, prepare }: Image, name: string): ImageProgram | undefined {
  if (programs && Object.hasOwn(programs, name)) return programs[name];
  if (!prepare || !/^(docker-)?entrypoint(\.sh)?$/.test(name)) return undefined;
  return (call) => runEntrypoint(prepare, call);
}

function* runEntrypoint(prepare: NonNullable<Image['prepare']>, call: ProgramCall): ReturnType<ImageProgram> {
  const next = yield* prepare({ ...call, words: call.words.slice(1) });
  return typeof next === 'number' ? next : yield* call.become(next);
}

/** Finds what a name or path runs in a container. Anything but the image's own programs needs `toolsModule`. */
export function toolOf(path: string, image: string, isInstalled = false): ContainerTool | undefined {
  const found = imageOf(image);
  const own = isInstalled || found.isUnknown ? undefined : ownProgram(found, baseName(path));
  return own ? asTool(own) : toolsModule.get().findTool(path, image, isInstalled);
}

/** Resolves a command name in an image: its own program first, then a system tool, then its `otherwise` fallback. */
export function programOf(image: string, name: string, tool: ContainerTool | undefined): ContainerTool | undefined {
  const found = imageOf(image);
  const own = ownProgram(found, name);
  if (own) return asTool(own);
  return (found.isBare ? undefined : tool) ?? (found.otherwise && asTool(found.otherwise));
}

/** Adapts an image's program so that a shell can call it. */
const asTool =
  (program: ImageProgram): ContainerTool =>
  (call) =>
    runAsTool(program, call);

/** Not a closure, because every generator function has its own prototype, which slows down the code that resumes it. */
function* runAsTool(program: ImageProgram, call: ContainerCall): ReturnType<ImageProgram> {
  const { words, out, err, io, variables } = call;
  const isUnread = program.readsInput?.(words) === false;
  // A terminal's or container's stdin has no known end, so it isn't read ahead.
  const input = call.input.isOpen === true || isUnread ? '' : yield* readAll(call.input);
  return yield* program({
    words,
    input,
    out,
    err,
    io,
    folder: call.shell.folder,
    variables,
    become: (next) => become(call, next),
  });
}

function* become(call: ContainerCall, words: readonly string[]): ReturnType<ProgramCall['become']> {
  if (call.world.find(words[0])) return yield* call.call(words);
  call.err(`/usr/local/bin/docker-entrypoint.sh: line 11: exec: ${words[0]}: not found\n`);
  return 127;
}
