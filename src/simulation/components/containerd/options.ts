import type { Leniency } from '../../contracts/leniency.ts';
import type {
  HttpAnswer,
  KubectlCall,
  PacketAnswer,
  PacketRequest,
  ProgramIo,
  ProgramSpec,
  RunProgram,
} from '../../contracts/programs.ts';
import type { FindImageOverride, FindProgramExtension } from '../../contracts/image-overrides.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import type { RuntimeName } from './flavours.ts';

/**
 * A containerized program that calls the API server. `listen` registers the handler for packets to its ports, and `end`
 * exits the container with an exit code.
 */
export type Daemon = (
  io: ProgramIo,
  listen: (answer: DaemonAnswer) => void,
  end: (exitCode: number) => void,
) => Program;

/** Handles a packet. It returns a process if it must make other requests first. */
export type DaemonAnswer = (packet: PacketRequest) => PacketAnswer | Process<PacketAnswer>;

/** A machine process that a container wraps. */
export interface MachineProcess {
  readonly actor: Actor;
  readonly startUpUs: number;
  /** Answers a request on the container's ports while the process runs. By default, the answer is `ok`. */
  readonly health?: (actor: Actor, path: string) => HttpAnswer;
}

export interface ContainerdOptions {
  readonly registry: () => Actor;
  readonly cni: () => Actor;
  readonly nodeName: string;
  /** The runtime to simulate. Defaults to containerd. */
  readonly runtime?: RuntimeName;
  /**
   * Simulates a hollow runtime like kubemark's: pulls are instant, and containers start in milliseconds and stop at
   * once.
   */
  readonly instant?: boolean;
  /** Looks up a container's behavior. Without it, containers idle until they're stopped. */
  readonly programs?: RunProgram;
  readonly leniency?: Leniency;
  /** Loads the code that `programs` and `daemon` need for a container. */
  readonly loadProgram?: (spec: ProgramSpec) => Process<void>;
  readonly imageOverride?: FindImageOverride;
  readonly programExtension?: FindProgramExtension;
  /** Called for each request that a pod in the namespace sends. Returns how long the request must wait, in µs. */
  readonly requestDelayUs?: (namespace: string) => number;
  /** Returns why pods in the namespace can't run a daemon, or undefined if they can. */
  readonly daemonRefusal?: (namespace: string | undefined) => string | undefined;
  /** The programs that `ProgramDescription.daemon` names. */
  readonly daemon?: (name: string) => Daemon | undefined;
  /** Returns the machine process for the named program, its exit code if it can't start, or undefined if there is none. */
  readonly machineProcess?: (
    name: string,
    command: readonly string[],
    io: ProgramIo,
  ) => Process<MachineProcess | number | undefined>;
  /** Returns whether a network plugin is installed. If absent, the machine has one preinstalled. */
  readonly hasNetwork?: () => boolean;
  /** Runs a kubectl command for a container's program, using `actor` for its connections. */
  readonly kubectl?: (actor: Actor, io: ProgramIo, call: KubectlCall) => Process<number>;
  /** The pod CIDR to use until the kubelet sets one. */
  readonly podCidr?: string;
}

/** The minimum and maximum duration of each runtime operation, in µs. */
export interface Durations {
  readonly runSandbox: readonly [number, number];
  readonly stopSandbox: readonly [number, number];
  readonly create: readonly [number, number];
  readonly start: readonly [number, number];
  readonly remove: readonly [number, number];
}

export const realDurations: Durations = {
  runSandbox: [90_000, 220_000],
  stopSandbox: [15_000, 60_000],
  create: [15_000, 45_000],
  start: [35_000, 110_000],
  remove: [4_000, 12_000],
};

export const instantDurations: Durations = {
  runSandbox: [800, 2_500],
  stopSandbox: [200, 800],
  create: [400, 1_200],
  start: [500, 1_800],
  remove: [100, 400],
};

export const PULL_BYTES_PER_SECOND = 10_000_000;
export const UNPACK_BYTES_PER_SECOND = 150_000_000;
/** The size of every image on a hollow node. */
export const HOLLOW_IMAGE_BYTES = 50_000_000;
