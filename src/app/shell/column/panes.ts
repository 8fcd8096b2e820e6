import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import type { SimulationCommand } from '../../../protocol/index.ts';
import {
  hasLesson,
  navigate,
  pageState,
  raisePane,
  setPage,
  store,
  type Pane,
  type Settings,
} from '../../state/index.ts';
import { sentCommand } from '../../state/commands/act-and-notify.ts';
import { hasRoomUnderStage } from '../../ui/breakpoints.ts';
import { embedIn } from '../links/embed.ts';
import type { Screen } from '../useScreen.ts';
import { visiblePanes, type PaneFacts } from './visible-panes.ts';
import { contributions, useOpenSources } from '../../feature-api/index.ts';

const changeSettings = (changes: Partial<Settings>): void => store().settings.getState().change(changes);

const isEditor = (railTab: Settings['railTab']): boolean =>
  contributions('guide').some(({ editedIn }) => editedIn === railTab);

export function openRail(railTab: Settings['railTab']): void {
  // A slide records what is selected, so its editor keeps the selection.
  if (!isEditor(railTab)) closePane('inspector');
  changeSettings({ railTab });
  raisePane('rail');
  if (pageState.getState().mode === 'explore') navigate({ mode: 'stage' });
}

export function openPanel(drawerPanel: string): void {
  changeSettings({ drawerOpen: true, drawerPanel });
  reveal('drawer');
}

export function closePane(pane: Exclude<Pane, 'guide'>): void {
  if (pageState.getState().maximized === pane) setPage({ maximized: null });
  if (pane === 'drawer') return changeSettings({ drawerOpen: false });
  if (pane === 'rail') return changeSettings({ railTab: '' });
  store().selection.getState().select(null);
  changeSettings({ inspectorOpen: false });
}

export function toggleColumn(): void {
  const { columnCollapsed } = store().settings.getState();
  // These would go on floating over the stage.
  if (!columnCollapsed) (['rail', 'inspector'] as const).forEach(closePane);
  changeSettings({ columnCollapsed: !columnCollapsed });
}

/** Closes whatever hides the guide. The drawer stays open. */
export function showGuide(): void {
  closePane('rail');
  closePane('inspector');
  setPage({ maximized: null });
  reveal('guide');
}

/** Shows the guide and gives it the focus, for a control that disappears when it does. */
export function focusGuide(): void {
  showGuide();
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.column__guide')?.focus());
}

function reveal(pane: 'guide' | 'drawer'): void {
  raisePane(pane);
  if ((pane === 'drawer' && hasRoomUnderStage()) || embedIn(location.search)?.guide === false) return;
  if (store().settings.getState().columnCollapsed) changeSettings({ columnCollapsed: false });
}

function startGuide(): void {
  // Previewing a slide may start a story.
  if (!isEditor(store().settings.getState().railTab)) closePane('rail');
  reveal('guide');
}

/** Raises a pane whenever something asks for its content. Returns the functions that stop this. */
function followRequests(): (() => void)[] {
  const { activity, settings, selection, transcript, trail, storyPlayer, deck } = store();
  // A link can open a lesson before the first render.
  if (hasLesson(activity.current)) startGuide();
  let lastLesson = activity.current.lesson;
  const startLesson = (lesson: string): void => {
    // An embedded page's panel was chosen by the page around it.
    if (lastLesson !== undefined && lesson !== lastLesson && !store().options.embedded)
      (['inspector', 'drawer'] as const).forEach(closePane);
    lastLesson = lesson;
    startGuide();
  };
  return [
    settings.subscribe((now, before) => {
      if (now.drawerOpen && (!before.drawerOpen || now.drawerPanel !== before.drawerPanel)) reveal('drawer');
      if (!now.inspectorOpen || before.inspectorOpen) return;
      // The legend is shown while nothing is selected.
      selection.getState().select(null);
      raisePane('inspector');
    }),
    selection.subscribe(({ selected }) => selected && raisePane('inspector')),
    transcript.subscribe(
      ({ offered }, before) => offered !== undefined && offered !== before.offered && reveal('drawer'),
    ),
    trail.subscribe(({ span }, before) => span !== null && span !== before.span && reveal('drawer')),
    activity.state.subscribe(
      ({ lesson }, before) => lesson !== undefined && lesson !== before.lesson && startLesson(lesson),
    ),
    storyPlayer.state.subscribe(({ story }, before) => {
      if (story && !before.story) startGuide();
      else if (!story && before.story && settings.getState().drawerOpen) raisePane('drawer');
    }),
    deck.state.subscribe(({ shown, at }, before) => shown && (at !== before.at || !before.shown) && raisePane('guide')),
  ];
}

function useGuideContent(railTab: Settings['railTab']): PaneFacts['guide'] {
  const roles = useOpenSources().flatMap(({ role, editedIn }) => (editedIn === railTab ? [] : role));
  // The running order needs the whole column, and a teacher opens it between the parts of a class.
  if (railTab === 'teach') return 'status';
  if (roles.includes('story')) return 'story';
  if (roles.includes('lesson')) return 'lesson';
  return roles.includes('activity') || isEditor(railTab) ? 'activity' : 'status';
}

function roomOn({ isDocked, isPhone, isShort, hasKeyboard }: Screen): PaneFacts['room'] {
  if (isDocked) return 'docked';
  if (isShort && !hasKeyboard) return 'one';
  return isPhone ? 'phone' : 'two';
}

const isDestructive = (command: SimulationCommand): boolean =>
  command.type === 'fault' || (command.type === 'kubectl' && command.line.startsWith('kubectl delete '));

/**
 * Goes back to the guide when the user breaks, repairs or deletes something, by any gesture. Beside the stage, the
 * rail's panel and the inspector's other tabs stay open for the next action, and `GuideLink` shows the news.
 */
function useReturnToGuide(cover: Pane | undefined, isSheet: boolean): void {
  useLayoutEffect(() => {
    if (cover === undefined) return undefined;
    return sentCommand.subscribe(({ command }) => {
      const isOverview = cover === 'inspector' && store().selection.getState().view === 'overview';
      if (!command || !isDestructive(command) || !(isSheet || isOverview)) return;
      if (document.activeElement?.closest('#stage')) showGuide();
      else focusGuide();
    });
  }, [cover, isSheet]);
}

/** The panes that are on the screen now. */
export function usePanes(screen: Screen): readonly Pane[] {
  useLayoutEffect(() => {
    const stops = followRequests();
    return () => stops.forEach((stop) => stop());
  }, []);
  const { paneOrder, maximized, presenting } = useStore(pageState);
  const settings = useStore(store().settings);
  const hasSelection = useStore(store().selection, ({ selected }) => selected !== null);
  const railTab = presenting ? '' : settings.railTab;
  const guide = useGuideContent(railTab);
  const isOpen = {
    guide: true,
    rail: railTab !== '',
    inspector: hasSelection || (settings.inspectorOpen && !presenting),
    drawer: settings.drawerOpen,
  };
  const panes = visiblePanes({
    open: paneOrder.filter((pane) => isOpen[pane]),
    guide: presenting && guide !== 'lesson' ? 'story' : guide,
    isLearnOpen: railTab === 'learn',
    maximized,
    room: roomOn(screen),
    isCollapsed: settings.columnCollapsed,
  });
  const isGuideShown = panes.includes('guide');
  useLayoutEffect(() => setPage({ isGuideShown }), [isGuideShown]);
  const cover = isGuideShown || settings.columnCollapsed ? undefined : panes.find((pane) => pane !== 'drawer');
  // A slide's editor needs its selection.
  useReturnToGuide(isEditor(railTab) ? undefined : cover, screen.isStacked);
  return panes;
}
