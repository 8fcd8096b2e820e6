import type {
  KubectlCall,
  PacketAnswer,
  PacketRequest,
  ProgramIo,
  ProgramSpec,
  RunProgram,
} from '../../contracts/programs.ts';
import type { FindStandIn } from '../../contracts/stand-ins.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import type { RuntimeName } from './flavours.ts';

/** A program in a container that speaks to the API server. `listen` takes what answers packets to its ports; `end` ends the container with an exit code. */
export type Daemon = (
  io: ProgramIo,
  listen: (answer: DaemonAnswer) => void,
  end: (exitCode: number) => void,
) => Program;

/** Some answers need others first. */
export type DaemonAnswer = (packet: PacketRequest) => PacketAnswer | Process<PacketAnswer>;

/** A process that a container holds, and how long it takes to begin; or its exit code if it can't start. */
export type Resident = { readonly actor: Actor; readonly startUpUs: number } | number;

export interface ContainerdOptions {
  readonly registry: () => Actor;
  readonly cni: () => Actor;
  readonly nodeName: string;
  /** Which runtime it is; containerd unless said otherwise. */
  readonly runtime?: RuntimeName;
  /** What a pull gets of the node's line. Default 10 MB/s. */
  readonly bandwidthBytesPerSecond?: number;
  /** A hollow runtime as kubemark's: images are there at once, containers start in milliseconds and stop at once. */
  readonly instant?: boolean;
  /** Finds what a container does. Without it containers only run until they are stopped. */
  readonly programs?: RunProgram;
  /** Loads the code that `programs` and `daemon` need for a container. */
  readonly loadProgram?: (spec: ProgramSpec) => Process<void>;
  readonly standIn?: FindStandIn;
  /** The programs that `ProgramDescription.daemon` names. */
  readonly daemon?: (name: string) => Daemon | undefined;
  /** The process of the machine that the program of that name is, with the words that started it. Absent, or undefined: none. */
  readonly resident?: (name: string, command: readonly string[], io: ProgramIo) => Process<Resident | undefined>;
  /** Whether a network plugin was installed. Absent: one came with the machine. */
  readonly hasNetwork?: () => boolean;
  /** Runs a command line of kubectl for a container's program, whose connections are those of `actor`. */
  readonly kubectl?: (actor: Actor, io: ProgramIo, call: KubectlCall) => Process<number>;
  /** Range of the pods' addresses until the kubelet tells another. */
  readonly podCidr?: string;
}

/** How long the runtime's own work takes, in µs: least and greatest. */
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

export const DEFAULT_BANDWIDTH = 10_000_000;
/** How fast layers are unpacked. */
export const UNPACK_BYTES_PER_SECOND = 150_000_000;
/** What every image has in size on a hollow node. */
export const HOLLOW_IMAGE_BYTES = 50_000_000;
