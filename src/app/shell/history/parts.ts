import { currentVisit, moveToVisit, recallVisit, whenArrived, workIn } from '../../state/navigation/cluster-visit.ts';
import {
  hasLesson,
  navigate,
  pageState,
  raisePane,
  store,
  type DialogName,
  type Settings,
  type Target,
} from '../../state/index.ts';
import { whenLoaded } from '../../state/time/waiting.ts';
import { hasRoomUnderStage } from '../../ui/breakpoints.ts';
import { closeOverlays, openDialogs, openMenus } from '../../ui/overlays.ts';
import { closePane, openPanel, openRail } from '../column/panes.ts';
import { DETOUR } from './browser-history.ts';
import type { PlacePart } from './place.ts';
import { chooseNamespace } from '../../state/world/choose-namespace.ts';

const flag = (isOpen: boolean): '' | undefined => (isOpen ? '' : undefined);

/** A slide selects things and starts stories by itself. */
const showsSlide = (): boolean => store().deck.state.getState().shown;

/** With a mouse, nobody closes a menu with Back, and an entry would take the place of those that Forward leads to. */
const menu: PlacePart = {
  name: 'menu',
  isOverlay: true,
  addsEntry: () => matchMedia('(pointer: coarse)').matches,
  sources: () => [openMenus],
  read: () => flag(openMenus.getState().length > 0),
  show: () => closeOverlays(openMenus),
};

/** In a small window, the terminal and the other panels take the guide's place, or share a lesson's. */
const drawer: PlacePart = {
  name: 'drawer',
  isOverlay: true,
  sources: () => [store().settings, pageState],
  read: () => {
    const { paneOrder } = pageState.getState();
    const isInFront = paneOrder.indexOf('drawer') < paneOrder.indexOf('guide') || hasLesson(store().activity.current);
    return flag(store().settings.getState().drawerOpen && isInFront && !showsSlide() && !hasRoomUnderStage());
  },
  show: (value) => {
    if (value === undefined) closePane('drawer');
    else if (!hasRoomUnderStage()) openPanel(store().settings.getState().drawerPanel);
  },
  resume: (value) => value === undefined && !hasRoomUnderStage() && raisePane('guide'),
};

/** A dialog that belongs to a component has no name, so Forward can't open it. */
const dialog: PlacePart = {
  name: 'dialog',
  isOverlay: true,
  sources: () => [pageState, openDialogs],
  read: () => pageState.getState().dialog ?? flag(openDialogs.getState().length > 0),
  show: (name) => (closeOverlays(openDialogs), navigate({ dialog: name ? (name as DialogName) : null })),
};

const innerDialog: PlacePart = {
  name: 'innerDialog',
  isOverlay: true,
  sources: () => [openDialogs],
  read: () => flag(openDialogs.getState().length > 1),
  show: () => closeOverlays(openDialogs, 1),
};

const presentation: PlacePart = {
  name: 'presentation',
  isOverlay: true,
  sources: () => [pageState],
  read: () => flag(pageState.getState().presenting),
  show: (value) => navigate({ presenting: value !== undefined }),
};

const story: PlacePart = {
  name: 'story',
  isOverlay: true,
  sources: () => [store().storyPlayer.state],
  read: () => {
    const { story: open } = store().storyPlayer.state.getState();
    return open && !showsSlide() ? JSON.stringify([store().session.file.seed, open.id, open.about]) : undefined;
  },
  show: (value) => {
    if (value === undefined) return store().storyPlayer.leave();
    const [seed, id, about] = JSON.parse(value) as [string, string, string];
    if (seed === store().session.file.seed) store().storyPlayer.begin({ id, about });
  },
  resume: (value) => value && whenLoaded(store()).then(() => story.show(value)),
};

const comparison: PlacePart = {
  name: 'comparison',
  isOverlay: true,
  sources: () => [store().playback],
  read: () => store().playback.getState().comparedId?.toString(),
  show: (value) =>
    store().playback.setState(({ ghosts }) => ({ comparedId: ghosts.find(({ id }) => `${id}` === value)?.id ?? null })),
};

const inspector: PlacePart = {
  name: 'inspector',
  isOverlay: true,
  // Selecting one pod after another is one step.
  addsEntry: (before) => before === undefined,
  sources: () => [store().selection],
  read: () => {
    const { selected } = store().selection.getState();
    return selected && !showsSlide() ? JSON.stringify(selected) : undefined;
  },
  show: (value) =>
    value === undefined
      ? closePane('inspector')
      : store()
          .selection.getState()
          .select(JSON.parse(value) as Target),
};

const rail: PlacePart = {
  name: 'rail',
  isOverlay: true,
  sources: () => [store().settings],
  read: () => store().settings.getState().railTab || undefined,
  show: (tab) => (tab === undefined ? closePane('rail') : openRail(tab as Settings['railTab'])),
  // The tab is a stored setting, but not that it's in front.
  resume: (tab) => tab && raisePane('rail'),
};

const detour: PlacePart = {
  name: DETOUR,
  isOverlay: true,
  sources: () => [],
  read: () => flag(hasLesson(store().activity.current) && store().navigation.isChosen),
  show: () => undefined,
};

/** An activity that returns to where it was entered, such as a failure of the drill. */
const nestedActivity: PlacePart = {
  name: 'nestedActivity',
  isOverlay: true,
  sources: () => [store().activity.state],
  read: () => store().activity.entry?.outer && store().activity.current.kind,
  show: async (kind) => kind ?? (await import('../../state/activities/activity-switch.ts')).leaveActivity(store()),
};

const namespace: PlacePart = {
  name: 'namespace',
  sources: () => [store().world.filter.state],
  read: () => {
    const { filter } = store().world;
    return filter.namespace === filter.home ? undefined : filter.namespace;
  },
  show: (name = store().world.filter.home) => chooseNamespace(store(), name),
  resume: (name) => name !== undefined && whenLoaded(store()).then(() => namespace.show(name)),
};

/** A slide that a detour has left. After a command, showing it again would look like undoing that. */
const slide: PlacePart = {
  name: 'slide',
  isOverlay: true,
  addsEntry: () => false,
  sources: () => [store().deck.state, store().playback],
  read: () => {
    const { at, shown, live } = store().deck.state.getState();
    return shown && !live ? `${at} ${workIn(store().session.file)}` : undefined;
  },
  show: async (value) => {
    if (value === undefined) return;
    await whenArrived(store());
    const at = parseInt(value);
    if (!showsSlide() && value === `${at} ${workIn(store().session.file)}`) await store().deck.show(at);
  },
};

const visit: PlacePart = {
  name: 'visit',
  isOverlay: true,
  sources: () => [store().playback],
  read: () => currentVisit(store()),
  show: (value) => moveToVisit(store(), value),
  resume: (value) => value && recallVisit(value),
};

/** The page's own parts, from the topmost to the lowest. The features' parts lie below them. */
export const pageParts: readonly PlacePart[] = [
  menu,
  innerDialog,
  dialog,
  presentation,
  inspector,
  rail,
  drawer,
  story,
  comparison,
  detour,
  slide,
  nestedActivity,
  visit,
  namespace,
];
