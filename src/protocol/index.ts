export type * from './actions.ts';
export { bisect, indexAfter } from './bisect.ts';
export { cellText, type Copies, copiesOf } from './cells.ts';
export type { Checked, Refusal } from './schema.ts';
export {
  type ApiCommand,
  type ClockCommand,
  type CommandResult,
  type FaultCommand,
  type FaultType,
  type ManifestProblem,
  parseCommand,
  parseFaultCommand,
  type SimulationCommand,
  type TrafficCommand,
} from './commands.ts';
export * from './diff.ts';
export { fullVersion, thisEngine } from './engine.ts';
export {
  Excess,
  excess,
  excessOf,
  MAX_FILE_BYTES,
  MAX_COMMAND_LENGTH,
  newestThatFit,
  type ExcessReason,
} from './excess.ts';
export * from './fleet.ts';
export * from './frames.ts';
export type * from './pacing.ts';
export { freshSession } from './fresh-session.ts';
export { CURRENT_REVISION } from './revision.ts';
export { describeCommand, type Hang, HangPolicy, type HangReport } from './hang.ts';
export type * from './insides/index.ts';
export { Messages } from './messages.ts';
export { withoutExitCode, withoutOutcomes } from './outcomes.ts';
export * from './records.ts';
export { groupsOf } from './node-groups.ts';
export type { NodeGroup } from './node-groups-file.ts';
export { parseScenario, scenarioOf, type ScenarioOptions } from './scenario.ts';
export {
  type Arrival,
  type Engine,
  type SavedBranch,
  type LoggedCommand,
  type Naming,
  parseSessionFile,
  type SessionFile,
} from './session-file.ts';
export { MAX_CHOICES, MAX_NAME, MAX_NOTES } from './slide.ts';
export type { OwnBookmark, SlideCluster } from './slide-file.ts';
export * from './topology.ts';
export { TRIP_SPEED, TripClock } from './trip-clock.ts';
export * from './trips.ts';
export { timingFields, type TimingField, type TimingName, type Timings } from './timings.ts';
export { unknownFields } from './unknown-fields.ts';
export { parseViewerMessage, type Question, type ViewerMessage } from './viewer-file.ts';
export { isServiceIp } from './service-ip.ts';
export { livePresetIds, livePresets, type LivePresetId } from './live-presets.ts';
export { addedShop, shopTraffic } from './shop-setup.ts';
export { givenBefore, idleShop, livePresetOf, plainShop, shop, shopOf } from './shop.ts';
export { PREPARATION_US, restoresNodeOrLink, stormDayOf, voidsResult, type VoidingAction } from './storm.ts';
export type { Storm, StormEvent, StormFault } from './topology-file.ts';
export * from './class.ts';
export {
  IMPLIED_VERSION,
  type KubernetesVersion,
  kubernetesVersions,
  LATEST_VERSION,
  versionNamed,
} from '../simulation/versions/names.ts';
