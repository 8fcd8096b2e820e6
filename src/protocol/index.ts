export type * from './records/actions.ts';
export { bisect, indexAfter } from './bisect.ts';
export { cellText, type Copies, copiesOf } from './records/cells.ts';
export type { Checked, Refusal } from './validation/schema.ts';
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
  userOf,
} from './commands/commands.ts';
export * from './records/diff.ts';
export { fullVersion, thisEngine } from './sessions/engine.ts';
export {
  Excess,
  excess,
  excessOf,
  MAX_FILE_BYTES,
  MAX_COMMAND_LENGTH,
  newestThatFit,
  type ExcessReason,
} from './sessions/excess.ts';
export * from './records/fleet.ts';
export * from './host/frames.ts';
export type * from './host/pacing.ts';
export { freshSession } from './sessions/fresh-session.ts';
export { CURRENT_REVISION } from './sessions/revision.ts';
export { describeCommand, type Hang, HangPolicy, type HangReport } from './host/hang.ts';
export type * from './insides/index.ts';
export { Messages } from './records/messages.ts';
export { withoutExitCode, withoutOutcomes } from './sessions/outcomes.ts';
export * from './records/records.ts';
export { groupsOf } from './scenarios/node-groups.ts';
export type { NodeGroup } from './scenarios/node-groups-file.ts';
export { parseScenario, scenarioOf, type ScenarioOptions } from './scenarios/scenario.ts';
export {
  type Arrival,
  type Engine,
  type SavedBranch,
  type LoggedCommand,
  type Naming,
  parseSessionFile,
  type SessionFile,
} from './sessions/session-file.ts';
export { MAX_CHOICES, MAX_NAME, MAX_NOTES } from './teaching/slide.ts';
export type { OwnBookmark, SlideCluster } from './teaching/slide-file.ts';
export * from './scenarios/topology.ts';
export { TRIP_SPEED, TripClock } from './records/trip-clock.ts';
export * from './records/trips.ts';
export { timingFields, type TimingField, type TimingName, type Timings } from './scenarios/timings.ts';
export { unknownFields } from './validation/unknown-fields.ts';
export { parseViewerMessage, type Question, type ViewerMessage } from './host/viewer-file.ts';
export { isServiceIp } from './records/service-ip.ts';
export { livePresetIds, livePresets, type LivePresetId } from './presets/live-presets.ts';
export { addedShop, shopTraffic } from './presets/shop-setup.ts';
export { givenBefore, idleShop, livePresetOf, plainShop, shop, shopOf } from './presets/shop.ts';
export { PREPARATION_US, restoresNodeOrLink, stormDayOf, voidsResult, type VoidingAction } from './scenarios/storm.ts';
export type { Storm, StormEvent, StormFault } from './scenarios/topology-file.ts';
export * from './host/class.ts';
export {
  IMPLIED_VERSION,
  type KubernetesVersion,
  kubernetesVersions,
  LATEST_VERSION,
  versionNamed,
} from '../simulation/versions/names.ts';
