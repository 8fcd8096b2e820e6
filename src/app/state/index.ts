export { hasLesson, type Activity } from './activity.ts';
export { useCurrentActivity } from './use-activity.ts';
export type { Cell } from './cell.ts';
export type { LargeCluster, NodeNow } from './large-cluster/large-cluster.ts';
export { currentKubernetesVersion } from './kubernetes-version.ts';
export { Store } from './store.ts';
export type { StoreOptions } from './store-options.ts';
export { REMEMBERED_BYTES } from './history.ts';
export type { Notice } from './notices.ts';
export {
  type Condition,
  conditionOf,
  controllerOf,
  isReady,
  isRunning,
  keyOf,
  nodeNameOf,
  pressuresOf,
  requestsOf,
  splitObjectKey,
  type ObjectName,
} from '../../read-cluster/objects.ts';
export { isPast, viewUs, viewUsEvery, type GhostLane, type PlaybackState } from './playback.ts';
export { voidsStorm } from './storm.ts';
export { isWorthSkipping } from './skipping.ts';
export { type SelectionState, type Target, type InspectorTab } from './selection.ts';
export { RECENT, type Language, type Settings, type SettingsState, type Theme } from './settings.ts';
export { matches, type Selector } from '../../read-cluster/selectors.ts';
export { eventUidOf } from './event-uid.ts';
export { detailsOf } from './details.ts';
export { fieldChanges, type FieldChange } from './field-changes.ts';
export { canComparePlatforms } from './comparable.ts';
export { mayWrite, isNews, type Marks } from './marks.ts';
export type { Messages } from '../../protocol/index.ts';
export { isPageTerminal, isTerminalBusy, TERMINAL, type TranscriptState } from './transcripts.ts';
export { usersIn, wordsOf } from './command-words.ts';
export type { World } from './world.ts';
export type { Scene, StoryRef } from './story-player.ts';
export { seenUs } from './trail.ts';
export { SCRIPTED, toView } from './navigation.ts';
export { store, navigate, isStill, mayChange, createAppStore, currentNamespace, namespaceFlag } from './page.ts';
export { pageState, raisePane, setPage, type DialogName, type PageState, type Pane } from './page-state.ts';
export { listedPods } from './outward-record.ts';
export { useConcealed } from './use-concealed.ts';
export { useLocked, useMayChange } from './use-locked.ts';
export { keep, kept } from './local-storage.ts';
export { isHighlighted, refersTo } from './highlight.ts';
export { dataViewOf, isOwnConfig } from './stage-view.ts';
