import * as z from 'zod/mini';
import { MAX_FILE_BYTES, MAX_COMMAND_LENGTH } from '../sessions/excess.ts';
import { apiRequest } from './request-file.ts';
import {
  type Checked,
  form,
  instant,
  list,
  meets,
  refused,
  take,
  type Taken,
  text,
  whole,
} from '../validation/schema.ts';
import { MAX_STARTUP_SECONDS } from '../behaviors/stand-in.ts';
import { MAX_NODES } from '../scenarios/topology.ts';
import { behaviors } from '../behaviors/behavior.ts';

/** A logged manifest was already accepted once, so its only limit is the size of the session file. */
const manifest = text(MAX_FILE_BYTES);
/** Long enough for `namespace/pod/container` with names of the maximum length. */
const target = text(600);
const terminal = text(40);
/** The ID of the student in a served class who gave the command. It runs as that user, with their own terminals. */
const as = z.optional(text(63));
/** Identifies an external API request within a run. */
const call = whole(1, 2 ** 52);

const copySource = z.union([z.literal('editor'), whole(0, 2 ** 52), z.null()]);
/** The text that the editor opened, the stored object as it was that many writes ago, or null for neither. */
export type CopySource = Taken<typeof copySource>;
/** Added when the command is logged: the source of each object in it that has a resourceVersion or a uid. */
const copiedFrom = z.optional(z.array(copySource));

/** The "What still works?" experiment that gave the command, so that the next can undo it. The simulation ignores it. */
const experiment = z.optional(text(40));

/** A class's server gave the command by itself, so it isn't recorded as anyone's action. */
const isSetup = z.optional(z.literal(true));

/** The faults that can be injected into machines, processes, links and containers. */
export const faultTypes = [
  'power-off',
  'shutdown',
  'power-on',
  'add-node',
  'delete-machine',
  'freeze',
  'thaw',
  'crash',
  'restart',
  'stop',
  'start',
  'cut',
  'heal',
  'slow',
  'drop',
  'crash-container',
  'hang-container',
  'resume-container',
  'fill-disk',
  'fill-memory',
  'set-controllers',
  'write-manifest',
  'remove-manifest',
  'set-quota',
] as const;
export type FaultType = (typeof faultTypes)[number];

export const fault = z.object({
  type: z.literal('fault'),
  fault: z.enum(faultTypes),
  target: z.union([target, list(target, MAX_NODES).check(meets((names) => names.length > 0, 'text'))]),
  peer: z.optional(target),
  /** Added latency of `slow`, in milliseconds. */
  extraMs: z.optional(whole(0, 3_600_000)),
  /** Exit code for `crash-container`. Default: 137. */
  exitCode: z.optional(whole(0, 255)),
  /** Value of `--controllers` for `set-controllers`: `*,-deployment-controller`. */
  controllers: z.optional(text(4_000)),
  /** With `stop` or `set-controllers`: the user does the work of what this turns off. The simulation ignores it. */
  takeOver: z.optional(z.boolean()),
  /** How full `fill-disk` and `fill-memory` make the resource. Default: 95. 0 releases it. */
  percent: z.optional(whole(0, 100)),
  /** File name for `write-manifest` and `remove-manifest`. Default: `pod.yaml`. */
  file: z.optional(text(255)),
  /** Content of that file: one Pod in YAML or JSON. */
  manifest: z.optional(manifest),
  /** The new limit for `set-quota`. Default: the initial quota. */
  limit: z.optional(whole(0, MAX_NODES)),
});

/** A fault. docs/SCRIPTING.md lists the target and the effect of each one. */
export type FaultCommand = Taken<typeof fault>;

export const traffic = z.object({
  type: z.literal('traffic'),
  /** `namespace/name`, or just a name in the `default` namespace. */
  service: form(/^([^/]+\/)?[^/]+$/, 'default/web', 600),
  /** One of the Service's ports. Default: its first port. */
  port: z.optional(whole(1, 65_535)),
  /** 0 stops the traffic. */
  requestsPerSecond: whole(0, 1_000_000),
  /** The request path. Default: `/`. */
  path: z.optional(text(2_000)),
  /** The Host header, for an ingress controller: `shop.example`. If absent, users connect by address. */
  host: z.optional(text(253)),
  /** It came with an imported app or the added shop, so it isn't a change of its own, and is undone with that. */
  withImport: z.optional(z.boolean()),
});
/** Sends end users' HTTP requests to a Service at an even rate, until another traffic command changes it. */
export type TrafficCommand = Taken<typeof traffic>;

const standIn = z.object({
  type: z.literal('stand-in'),
  /** As pod specs write them. `nginx` and `docker.io/library/nginx:latest` are the same image. */
  images: list(text(600), 10_000).check(meets((names) => names.length > 0 && !names.includes(''), 'text')),
  /** Applies to containers that start from now on. Default: `DEFAULT_STARTUP_SECONDS`. */
  startupSeconds: z.optional(whole(0, MAX_STARTUP_SECONDS)),
  /** Turns the stand-ins for these images off. */
  off: z.optional(z.boolean()),
});
/** Runs images as healthy stand-ins on every node. Containers that already run such an image are restarted. */
export type StandInCommand = Taken<typeof standIn>;

const behavior = z.object({
  type: z.literal('behavior'),
  isSetup,
  behaviors,
  /** Removes the behaviors with the same `image` and `workload`. */
  off: z.optional(z.boolean()),
});

/** Gives applications a behavior, also those that already run. An image that has no program becomes a stand-in. */
export type BehaviorCommand = Taken<typeof behavior>;

const fetchProblems = ['declined', 'blocked', 'redirect', 'status', 'large', 'binary', 'timeout', 'rejected'] as const;
export type FetchProblem = (typeof fetchProblems)[number];

const visible = [
  z.object({ ...fault.shape, experiment }),
  z.object({ ...traffic.shape, isSetup }),
  standIn,
  behavior,
  /** `kubectl apply -f -` with a manifest of one or more YAML or JSON documents. */
  z.object({
    type: z.literal('apply'),
    isSetup,
    copiedFrom,
    as,
    manifest,
    dryRun: z.optional(z.enum(['server', 'client'])),
    namespace: z.optional(text()),
  }),
  /** Creates the objects of an import, given as a JSON array. Prints the refused ones as a JSON array. */
  z.object({ type: z.literal('import'), manifest }),
  /** `kubectl delete -f -`. */
  z.object({ type: z.literal('delete-manifest'), as, manifest, namespace: z.optional(text()) }),
  /** A kubectl command line, without or with the leading `kubectl`. */
  z.object({
    type: z.literal('kubectl'),
    isSetup,
    copiedFrom,
    as,
    line: text(100_000),
    stdin: z.optional(manifest),
    experiment,
  }),
  /**
   * Input for a terminal on the user's machine: whole lines with their newlines, `\u0003` for Ctrl-C and `\u0004` for
   * Ctrl-D. It goes to the foreground command, or else to the shell. The command completes when the shell is ready for
   * the next line. Output arrives as `OutputRecord`s.
   */
  z.object({
    type: z.literal('terminal'),
    copiedFrom,
    as,
    terminal,
    input: manifest,
    /** Width of the terminal, in characters. */
    columns: z.optional(whole(1, 1_000)),
    /** Closes the terminal instead of typing: its commands end, and its shell is discarded. */
    close: z.optional(z.boolean()),
    /** Set by a page that answers `fetch` records. Without it, a command that needs a URL fails at once. */
    fetches: z.optional(z.literal(true)),
  }),
  /** The answer to a `fetch` record: the file's text, or why there is none. `status` is the HTTP status. */
  z.object({
    type: z.literal('fetched'),
    as,
    terminal,
    url: manifest,
    text: z.optional(manifest),
    problem: z.optional(z.enum(fetchProblems)),
    status: z.optional(whole(0, 999)),
  }),
  /**
   * Saves the text of an `editor` record and closes the editor. Null closes it without saving. With `keepOpen`, a failed
   * write is the command's error and the editor stays open; with `always`, it also stays open after a successful one.
   */
  z.object({
    type: z.literal('editor'),
    copiedFrom,
    as,
    terminal,
    edit: whole(0, 2 ** 52),
    text: z.nullable(manifest),
    keepOpen: z.optional(z.enum(['always', 'on-error'])),
  }),
  /**
   * Writes files below the terminal's home directory and creates their folders. Prints one line per file, in order:
   * `PATH: created`, `PATH: overwritten`, `PATH: unchanged`, or the reason why it wasn't written.
   */
  z.object({
    type: z.literal('write-files'),
    copiedFrom,
    as,
    files: list(z.object({ path: text(1_000), text: manifest }), 5_000),
  }),
] as const;

/** The commands that change the simulation. Only these are recorded in the command log. */
export const simulationCommand = z.discriminatedUnion('type', [
  ...visible,
  /** One request to kube-apiserver that came from outside, such as from a real kubectl. */
  z.object({ type: z.literal('api'), call, copiedFrom, request: apiRequest }),
  /** Standard input from the client of an open exec or attach connection. Null means end of input. */
  z.object({ type: z.literal('input'), call, data: z.nullable(text(1_500_000)) }),
  /** The client of that call disconnected, which ends its watch. */
  z.object({ type: z.literal('hang-up'), call }),
]);
export type SimulationCommand = Taken<typeof simulationCommand>;
type CommandOf<Type extends SimulationCommand['type']> = Extract<SimulationCommand, { readonly type: Type }>;
export type ApplyCommand = CommandOf<'apply'>;
export type TerminalCommand = CommandOf<'terminal'>;
export type EditorCommand = CommandOf<'editor'>;
export type WriteFilesCommand = CommandOf<'write-files'>;
export type FetchedCommand = CommandOf<'fetched'>;
export type ApiCommand = CommandOf<'api'>;

/** A command that a person or a script may give. */
export const visibleCommand: z.ZodMiniType<SimulationCommand> = z.discriminatedUnion('type', visible).check(
  refused((command) => {
    const long = Object.entries(command).find(
      ([, said]) => typeof said === 'string' && said.length > MAX_COMMAND_LENGTH,
    );
    return long && { at: [long[0]], code: 'long', limit: String(MAX_COMMAND_LENGTH) };
  }),
);

export const parseCommand = (value: unknown): Checked<SimulationCommand> => take(visibleCommand, value, 'command');

const faultByType = z.pipe(
  z.extend(z.omit(fault, { fault: true }), { type: z.enum(faultTypes) }),
  z.transform(({ type, ...more }) => ({ ...more, type: 'fault' as const, fault: type })),
);

/** Parses a fault in the form that scripts use, with the fault's name in `type`. */
export const parseFaultCommand = (value: unknown): Checked<FaultCommand> => take(faultByType, value, '');

const isSpeed = (speed: unknown): boolean =>
  speed === 'auto' || speed === 'max' || (typeof speed === 'number' && speed > 0 && speed <= 10_000);

export const clockCommand = z.discriminatedUnion('type', [
  z.object({ type: z.literal('play') }),
  z.object({ type: z.literal('pause') }),
  z.object({
    type: z.literal('speed'),
    speed: z.custom<number | 'auto' | 'max'>(isSpeed, {
      params: { code: 'choice', limit: 'auto, max, 0.01 … 10000' },
    }),
  }),
  /** Advances by one visible event: the next message or change. */
  z.object({ type: z.literal('step') }),
  /** Advances to the next event that isn't background traffic. */
  z.object({ type: z.literal('next') }),
  /** Runs on to a virtual time as fast as possible, then pauses. */
  z.object({ type: z.literal('advance'), toUs: instant }),
]);
/** A command that only changes how time passes for the viewer. Speeds are virtual ms per real ms. */
export type ClockCommand = Taken<typeof clockCommand>;

/** The result of a simulation command, produced in virtual time. `problems` refer to positions in the manifest. */
export interface CommandResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly problems: readonly ManifestProblem[];
}

/** A problem in a manifest. Line and column count from 1, and are absent if unknown. */
export interface ManifestProblem {
  readonly message: string;
  readonly line?: number;
  readonly column?: number;
  /** Index of the document in the manifest, from 0. */
  readonly document: number;
  /** Field path such as `spec.replicas`, when the API server named one. */
  readonly field?: string;
}

/** Who sent a command. The teacher's have no user, unless they are API requests. */
export const userOf = (command: SimulationCommand): string | undefined =>
  command.type === 'api' ? command.request.user : 'as' in command ? command.as : undefined;
