import type { FileAttributes } from '../../contracts/programs.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { accountsOf } from '../images/accounts.ts';
import { imageOf } from '../images/find.ts';
import { imagesModule } from '../lazy.ts';
import { Leave } from '../shell/leave.ts';
import { Shell } from '../shell/shell.ts';
import { TextInput } from '../shell/streams.ts';
import { BuildFiles } from './build-files.ts';
import { BuildWorld } from './build-world.ts';
import type { Variable } from './variables.ts';

const MAX_OUTPUT = 16_384;

interface RunStep {
  readonly script: string;
  readonly folder: string;
  readonly env: readonly Variable[];
  readonly base: string;
  /** The files that the Dockerfile added, and the owners that it set. Both are changed in place. */
  readonly files: Map<string, string>;
  readonly owners: Map<string, FileAttributes>;
  /** Whether an earlier step skipped a program. */
  readonly hasSkipped: boolean;
}

interface StepResult {
  readonly code: number;
  /** What the script printed, followed by any notes. */
  readonly output: string;
  readonly hasSkipped: boolean;
  readonly hasChanged: boolean;
}

/** Whether a `RUN` instruction redirects output to a file. */
export const writesFile = (script: string): boolean => />>?\s*(?!\/dev\/)[^\s&>=]/.test(script);

/** Runs the script in the simulated shell, on the base image's known files and those that the build has added. */
export function* runStep(actor: Actor, step: RunStep): Process<StepResult> {
  const { script, folder, env, base, files } = step;
  const isLenient = actor.engine.leniency.ignoresBuildErrors;
  yield* imagesModule.load();
  const known = new Map(isLenient ? [] : Object.entries({ ...accountsOf(base), ...imageOf(base).files }));
  const disk = new BuildFiles([...known, ...files], isLenient ? new Map() : step.owners);
  disk.makeDirectory(folder);
  const before = JSON.stringify(disk.entries());
  let output = '';
  const print = (text: string): void => void (output = (output + text).slice(-MAX_OUTPUT));
  const world = new BuildWorld(actor, disk, base, step.hasSkipped, print);
  const shell = new Shell(world, '/bin/sh');
  shell.folder = folder;
  for (const { name, value } of env) shell.variables.declare(name, { exported: true }, value);
  let code = yield* exitCodeOf(shell, script, print);
  const isUncertain = code !== 0 && !isLenient && mayWorkInReality(script, output, world);
  const note = (text: string): void => print(`${/[^\n]$/.test(output) ? '\n' : ''}${kubeglassNote(text)}\n`);
  for (const name of world.skipped) note(`${name} isn't simulated in a build, so it was skipped.`);
  if (isUncertain) {
    note(`this step exited with ${code}, but it may need something that isn't simulated, so the build continues.`);
    code = 0;
  }
  const entries = disk.entries();
  const hasChanged = JSON.stringify(entries) !== before;
  if (hasChanged) {
    files.clear();
    for (const [path, text] of entries) if (known.get(path) !== text) files.set(path, text);
  }
  for (const path of [...known.keys()].filter((one) => disk.read(one) === undefined)) {
    files.set(path, '');
    note(`${path} belongs to the base image, so it's emptied instead of removed.`);
  }
  return { code, output, hasChanged, hasSkipped: world.hasSkipped || isUncertain };
}

function* exitCodeOf(shell: Shell, script: string, print: (text: string) => void): Process<number> {
  try {
    return yield* shell.run(script, { input: new TextInput(''), out: print, err: print, toTerminal: false });
  } catch (leave) {
    if (!(leave instanceof Leave)) throw leave;
    return leave.code;
  }
}

/** Whether a failure can come from a missing file of the base image, or from the missing work of a skipped program. */
function mayWorkInReality(script: string, output: string, { hasSkipped, skipped }: BuildWorld): boolean {
  const missing = output.split('\n').filter((line) => /no such file/i.test(line));
  if (output.includes("isn't simulated")) return true;
  if (missing.some((line) => /[\s']\/(usr|etc|var|s?bin|lib\w*|opt|go|docker-[\w.-]+)\//.test(line))) return true;
  if (skipped.size > 0 && /[^|]\|[^|]|\$\(|`/.test(script)) return true;
  return hasSkipped && (missing.length > 0 || /(^|[;&|(!]|\bif )\s*(test|\[|grep|which|command) /.test(script));
}
