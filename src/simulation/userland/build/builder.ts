import type { FileAttributes } from '../../contracts/programs.ts';
import type { ImageConfig, ImageManifest } from '../../contracts/registry.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { type Process, RandomStream } from '../../engine/index.ts';
import { notFound } from '../../contracts/exec-error.ts';
import { isSystemProgram } from '../tools/base-programs.ts';
import { normal } from '../shell/world.ts';
import { copiedFiles } from './copy-step.ts';
import { type Instruction, parseDockerfile, problemWith } from './dockerfile.ts';
import { runCost } from './run-cost.ts';
import { runStep, writesFile } from './run-step.ts';
import type { Layer } from './store.ts';
import { dockerfileSupport } from './support.ts';
import { configOf, fetchLayers, type Line, manifestOf } from './transfer.ts';
import { assignmentsIn, expanded, type Variable } from './variables.ts';
import { catalogName, isDistroless } from '../images/contents.ts';

/** The inputs of an image build. */
export interface BuildRequest {
  readonly dockerfile: string;
  /** The build context's files, by relative path. */
  readonly files: ReadonlyMap<string, string>;
  readonly noCache: boolean;
  /** The values of `--build-arg`. */
  readonly arguments: readonly Variable[];
  /** The name of the last stage to build. */
  readonly target: string | undefined;
  readonly tell: (text: string) => void;
}

interface Stage {
  readonly name: string;
  readonly layers: Layer[];
  readonly config: { -readonly [K in keyof ImageConfig]: ImageConfig[K] };
  user: string | undefined;
  readonly isUserGuessed?: true | undefined;
  folder: string;
  readonly arguments: Variable[];
  /** Whether a step skipped a program, so that files may be missing. */
  hasSkipped: boolean;
}

const PATH: Variable = { name: 'PATH', value: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' };
const MAKES_STEP = /^(FROM|RUN|COPY|ADD|WORKDIR)$/;
/** Copying one of these gives a distroless image a shell. */
const ADDS_SHELL = /(^|\/)(sh|bash|busybox)$|rootfs.*\.tar/;
const WITH_SHELL = 'gcr.io/distroless/static:debug';
const COPY_US = 60_000;
const EXPORT_US = 250_000;

/**
 * Builds images layer by layer, as BuildKit does, and caches the layers for later builds. Source: moby/buildkit solver
 * (behavior only). Differs: images can be built only in the page's terminal. Layers, caching, transfers and pushes
 * follow BuildKit. `RUN` runs as root, sees only the simulated files of the base image, and skips programs such as
 * compilers and package managers with a note. Its time and size are estimated from the command name (`run-cost.ts`).
 * A built image behaves like its base image, with its own files, variables, working directory, command and user.
 */
export class Builder {
  private step = 0;
  private readonly stages: Stage[] = [];
  /** The `ARG`s before the first `FROM`. */
  private readonly globals: Variable[] = [];
  private readonly isLenient: boolean;
  private readonly line: Line;
  private readonly request: BuildRequest;

  constructor(line: Line, request: BuildRequest) {
    this.line = line;
    this.request = request;
    this.isLenient = line.actor.engine.leniency.ignoresBuildErrors === true;
  }

  /** Returns the image's manifest, or an error message. */
  *run(): Process<ImageManifest | string> {
    const instructions = this.instructions();
    this.say('[internal] load build definition from Dockerfile', 'DONE 0.0s');
    if (typeof instructions === 'string') return instructions;
    const steps = instructions.filter(({ name }) => MAKES_STEP.test(name)).length;
    let at = 0;
    for (const instruction of instructions) {
      const { name, flags, text } = instruction;
      const given = [...flags].map(([flag, value]) => `${flag}${value && '='}${value} `).join('');
      const title = `[${MAKES_STEP.test(name) ? ++at : at}/${steps}] ${name} ${given}${text}`;
      for (const note of dockerfileSupport.notes([name, ...[...flags.keys()].map((flag) => `${name}:${flag}`)]))
        this.request.tell(`${note}\n`);
      const problem = yield* this.carryOut(instruction, title);
      if (problem !== undefined) return problem;
    }
    yield EXPORT_US;
    return this.image(this.stages.at(-1)!);
  }

  /** Returns the instructions up to the end of the target stage, or an error message. */
  private instructions(): readonly Instruction[] | string {
    const { dockerfile, target } = this.request;
    const all = parseDockerfile(dockerfile);
    if (typeof all === 'string' || this.isLenient) return all;
    const problem = all.map(problemWith).find(Boolean);
    if (problem !== undefined || target === undefined) return problem ?? all;
    const from = all.findIndex(({ name, words }) => name === 'FROM' && words[2] === target);
    if (from < 0) return `target stage "${target}" could not be found`;
    const end = all.findIndex(({ name }, i) => name === 'FROM' && i > from);
    return end < 0 ? all : all.slice(0, end);
  }

  private image({ layers, config, user, isUserGuessed }: Stage): ImageManifest {
    let sizeBytes = 0;
    for (const layer of layers) sizeBytes += layer.sizeBytes;
    const digest = digestOf(
      [
        ...layers.map((layer) => layer.digest),
        JSON.stringify([config.entrypoint, config.cmd, config.env]),
        user ?? '',
      ].join('\n'),
    );
    return {
      digest,
      sizeBytes,
      layers,
      config,
      ...(user === undefined ? isUserGuessed && { isUserGuessed } : { user }),
    };
  }

  private *carryOut(instruction: Instruction, title: string): Process<string | undefined> {
    const { name, text, isJson } = instruction;
    const stage = this.stages.at(-1);
    const variables = stage && name !== 'FROM' ? variablesOf(stage) : this.globals;
    const expand = (word: string): string => (this.isLenient ? word : expanded(word, variables));
    const words = instruction.words.map(expand);
    const command = isJson ? instruction.words : ['/bin/sh', '-c', text];
    switch (name) {
      case 'FROM':
        return yield* this.from(words, title);
      case 'RUN':
        return yield* this.runCommand(stage!, instruction, title);
      case 'COPY':
      case 'ADD':
        return yield* this.copy(stage!, { ...instruction, words }, title, expand);
      case 'WORKDIR':
        stage!.folder = normal(expand(text), stage!.folder);
        if (!this.isLenient) stage!.config.workingDir = stage!.folder;
        return yield* this.layer(stage!, title, expand(text), 0, 0);
      case 'ARG':
        for (const { name: key, value } of assignmentsIn(text, variables)) {
          const isIt = (one: Variable): boolean => one.name === key;
          const chosen = this.request.arguments.findLast(isIt)?.value ?? value ?? this.globals.findLast(isIt)?.value;
          if (!this.isLenient) (stage?.arguments ?? this.globals).push({ name: key, value: chosen ?? '' });
        }
        return undefined;
      case 'ENV': {
        const pairs = instruction.words[0].includes('=') ? text : `${words[0]}="${text.replace(/^\S+\s*|"/g, '')}"`;
        const added = assignmentsIn(this.isLenient ? pairs.replaceAll('$', '\\$') : pairs, variables);
        stage!.config.env = [...stage!.config.env, ...added.map((one) => ({ name: one.name, value: one.value ?? '' }))];
        return undefined;
      }
      case 'USER':
        stage!.user = words[0].split(':')[0];
        return undefined;
      case 'CMD':
        stage!.config.cmd = command;
        return undefined;
      case 'ENTRYPOINT':
        Object.assign(stage!.config, { entrypoint: command, cmd: [] });
        return undefined;
      default:
        return undefined;
    }
  }

  private *runCommand(stage: Stage, { text, words, isJson }: Instruction, title: string): Process<string | undefined> {
    const { us, bytes } = runCost(text);
    const script = !isJson ? text : words[1] === '-c' ? (words[2] ?? '') : words.map(quoted).join(' ');
    const cause = [text, ...stage.arguments.map(({ value }) => value)].join('\n');
    if (this.isLenient && (!writesFile(script) || (isJson && words[1] !== '-c')))
      return yield* this.layer(stage, title, cause, bytes, us);
    const program = isJson ? (words[0] ?? '') : '/bin/sh';
    const { code, output, hasChanged } =
      isDistroless(this.baseOf(stage)) && isSystemProgram(program)
        ? {
            code: 1,
            output: `runc run failed: unable to start container process: ${notFound(program)}`,
            hasChanged: false,
          }
        : yield* this.runScript(stage, script);
    if (code === 0) {
      const files = hasChanged ? [...stage.config.files].flat() : [];
      return yield* this.layer(stage, title, [cause, ...files].join('\n'), bytes, us, output);
    }
    const process = isJson ? words.join(' ') : `/bin/sh -c ${script}`;
    const problem = `process "${process}" did not complete successfully: exit code: ${code}`;
    this.say(title, `ERROR: ${problem}`, output);
    return problem;
  }

  private baseOf({ config }: Stage): string {
    return catalogName({ image: config.base, leniency: this.line.actor.engine.leniency });
  }

  private *runScript(stage: Stage, script: string): ReturnType<typeof runStep> {
    const { folder, config, hasSkipped } = stage;
    const files = config.files as Map<string, string>;
    const owners = new Map<string, FileAttributes>(config.owners);
    const base = this.baseOf(stage);
    const step = { script, folder, env: variablesOf(stage), base, files, owners, hasSkipped };
    const result = yield* runStep(this.line.actor, step);
    stage.hasSkipped = result.hasSkipped;
    if (owners.size > 0) config.owners = owners;
    return result;
  }

  private *from(words: readonly string[], title: string): Process<string | undefined> {
    const [image, as, name = ''] = words;
    const earlier = this.stages.find((stage) => stage.name !== '' && stage.name === image);
    if (earlier) {
      this.stages.push({
        ...earlier,
        name,
        layers: [...earlier.layers],
        arguments: [...earlier.arguments],
        config: { ...earlier.config, files: new Map(earlier.config.files) },
      });
      return undefined;
    }
    const whole = this.line.store.resolve(image);
    const sinceUs = this.line.actor.engine.nowUs;
    const manifest = yield* manifestOf(this.line, whole);
    if (typeof manifest === 'string') return `${image}: failed to resolve source metadata for ${whole}: ${manifest}`;
    const bytes = yield* fetchLayers(this.line, whole, manifest);
    if (typeof bytes === 'string') return bytes;
    const base = configOf(manifest, whole);
    this.stages.push({
      name: as?.toUpperCase() === 'AS' ? name : '',
      layers: [...manifest.layers],
      config: { ...base, files: new Map(base.files) },
      user: manifest.user,
      isUserGuessed: manifest.isUserGuessed,
      folder: base.workingDir ?? '/',
      arguments: [],
      hasSkipped: manifest.config !== undefined,
    });
    this.say(title, bytes === 0 ? 'CACHED' : this.since(sinceUs));
    return undefined;
  }

  private *copy(
    stage: Stage,
    { name, words, flags }: Instruction,
    title: string,
    expand: (word: string) => string,
  ): Process<string | undefined> {
    const from = flags.get('--from');
    const source = this.stages.find((one, i) => one.name === from || String(i) === from);
    if (name === 'ADD' && /^(https?:\/\/|git@)/.test(words[0]))
      return notSimulatedNote('ADD from a URL', 'save the file next to the Dockerfile and use COPY');
    const { copied, missing } = copiedFiles(source?.config.files ?? this.request.files, words, stage.folder);
    if (missing !== undefined && from === undefined)
      return `failed to compute cache key: failed to calculate checksum of ref: "${missing}": not found`;
    for (const [path, text] of copied) (stage.config.files as Map<string, string>).set(path, text);
    if (isDistroless(this.baseOf(stage)) && words.some((word) => ADDS_SHELL.test(word))) stage.config.base = WITH_SHELL;
    let output = '';
    if (missing !== undefined) {
      output = `${notSimulatedNote(`${missing} in ${from}`, "it wasn't copied")}\n`;
      stage.hasSkipped = true;
    }
    const target = normal(words.at(-1)!, stage.folder);
    const paths = [...copied.keys(), ...(stage.folder === target || target === '/' ? [] : [target])]
      .map(quoted)
      .join(' ');
    for (const tool of this.isLenient || copied.size === 0 ? [] : ['chown', 'chmod']) {
      const value = flags.get(`--${tool}`);
      if (value !== undefined)
        output += (yield* this.runScript(stage, `${tool} ${quoted(expand(value))} ${paths}`)).output;
    }
    const bytes = [...copied.values()].reduce((sum, text) => sum + text.length, from === undefined ? 512 : 8_000_000);
    const cause = `${words.join(' ')}\n${[...copied].flat().join('\n')}`;
    return yield* this.layer(stage, title, cause, bytes, COPY_US, output);
  }

  /** Adds a layer. A cached layer takes no time, and a cache miss invalidates all later layers. */
  private *layer(
    stage: Stage,
    title: string,
    cause: string,
    sizeBytes: number,
    us: number,
    output = '',
  ): Process<undefined> {
    const { cache, layers } = this.line.store;
    const key = `${stage.layers.at(-1)?.digest ?? ''}\n${title.replace(/^\S+ /, '')}\n${cause}`;
    const known = this.request.noCache ? undefined : cache.get(key);
    const layer = known ?? {
      digest: digestOf(`${key}\n${this.request.noCache ? this.line.actor.engine.nowUs : ''}`),
      sizeBytes,
    };
    const sinceUs = this.line.actor.engine.nowUs;
    if (!known && us > 0) yield us;
    cache.set(key, layer);
    layers.add(layer.digest);
    if (layer.sizeBytes > 0) stage.layers.push(layer);
    this.say(title, known ? 'CACHED' : this.since(sinceUs), known ? '' : output);
    return undefined;
  }

  private since(us: number): string {
    return `DONE ${((this.line.actor.engine.nowUs - us) / 1_000_000).toFixed(1)}s`;
  }

  private say(title: string, end: string, output = ''): void {
    this.step++;
    const lines = [title, ...output.split('\n').filter(Boolean), end];
    this.request.tell(`${lines.map((line) => `#${this.step} ${line}\n`).join('')}\n`);
  }
}

/** Returns a deterministic string that looks like a sha256 digest of the content. */
function digestOf(content: string): string {
  const stream = new RandomStream(`build/${content}`);
  return `sha256:${Array.from({ length: 8 }, () => stream.uint32().toString(16).padStart(8, '0')).join('')}`;
}

const variablesOf = (stage: Stage): readonly Variable[] => [PATH, ...stage.arguments, ...stage.config.env];

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
