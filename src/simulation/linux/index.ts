export { CORE_MILLICORES } from './cpu.ts';
export { cpuWeight } from './cpu-weights.ts';
export { componentUsage, memoryInfo, usedMemoryBytes } from './machine-usage.ts';
export { type OomKill } from './out-of-memory.ts';
export { type Disk, diskOf, SYSTEM_BYTES } from './disk.ts';
export { type FileOwner, FileTree } from './file-tree.ts';
export { DAEMONS_BYTES, Kernel, kernelOf, leadOutside, LINUX, routePackets, runningKernel } from './kernel.ts';
export { type Daemon, type NetworkNamespace } from './network-namespace.ts';
export {
  type Flow,
  type Guard,
  type Passage,
  type Tables,
  type TableTool,
  type Translate,
  type PacketVerdict,
} from './netfilter.ts';
export { LinuxProcess, type ProcessOptions, type Signal } from './process.ts';
export { followed, packetLogOf } from './packet-log.ts';
export { type PacketTrail } from './packet-trail.ts';
export { methodOf, type Packet } from './routing.ts';
export { hostAddress } from './host-address.ts';
export {
  MANIFEST_DIRECTORY,
  NETWORK_DIRECTORY,
  peekDirectory,
  peekFile,
  watchedDirectory,
} from './watched-directory.ts';
export { defaultOwner, mayChange, permits, SETGID, STICKY } from './file-access.ts';
export { identityOf } from './identity.ts';
export { processStatus } from './process-status.ts';
export { machineId } from './machine-id.ts';
export { type LiveFiles, machineFiles } from './machine-files.ts';
export { Subdirectory } from './subdirectory.ts';
export { KERNEL_VERSION } from './system-files.ts';
export { GATEWAY } from './public-address.ts';
export { processLog, writeLog } from './process-log.ts';
export { excerptOf, listFiles } from './file-listing.ts';
