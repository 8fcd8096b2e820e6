import type { ClockCommand } from '../../../protocol/index.ts';
import { viewNames, type ViewName } from '../../../protocol/teaching/views.ts';
import { translate, type useTexts } from '../../i18n/index.ts';
import { canComparePlatforms, navigate, store, type Settings } from '../../state/index.ts';
import { stepClock } from '../../state/time/close-look.ts';
import { openManual } from '../../ui/manual.ts';
import { startPreset } from '../cluster-editor/start-preset.ts';
import { action, type Choice, type PageActions } from './choice.ts';

type Translate = ReturnType<typeof useTexts<'palette'>>['t'];

const SPEEDS = [0.1, 1, 10, 100, 1_000] as const;

/** Returns the page actions that need no target. */
export function actionChoices(t: Translate, actions: PageActions): Choice[] {
  return [
    ...(store().playback.getState().isLocked ? [] : timeChoices(t)),
    ...viewChoices(),
    ...pageChoices(t, actions),
  ];
}

function viewChoices(): Choice[] {
  if (store().world.isConcealed) return [];
  const t = translate('views', store().settings.getState().language);
  return viewNames.map((name) => {
    const figure = t(`figure.${name}`);
    return { ...action(`view-${name}`, t('open', { figure }), () => showView(name), ['view', name]), alias: figure };
  });
}

/** Opens a view about what is selected, or else about the current view's subject. Text mode stays on. */
function showView(name: ViewName): void {
  const { view, selection } = store();
  const subject = selection.getState().selected?.key ?? view.getState().subject;
  navigate({ view: name, subject: name === 'cluster' ? undefined : subject });
}

function timeChoices(t: Translate): Choice[] {
  const run = (command: ClockCommand): void =>
    command.type === 'step' || command.type === 'next' ? stepClock(command.type) : store().clock(command);
  const clock = (id: string, label: string, command: ClockCommand, shortcut?: string): Choice => ({
    ...action(id, label, () => run(command), ['time', 'clock', id]),
    ...(shortcut === undefined ? {} : { shortcut }),
  });
  const { clock: state, playheadUs } = store().playback.getState();
  return [
    state.paused
      ? clock('play', t('actions.play'), { type: 'play' }, t('space'))
      : clock('pause', t('actions.pause'), { type: 'pause' }, t('space')),
    clock('next', t('actions.next'), { type: 'next' }, ','),
    clock('step', t('actions.step'), { type: 'step' }, '.'),
    ...(playheadUs === null
      ? []
      : [action('present-time', t('actions.toPresent'), () => store().toPresent(), ['now'])]),
    clock('speed-auto', t('actions.auto'), { type: 'speed', speed: 'auto' }),
    ...SPEEDS.map((speed) =>
      clock(`speed-${speed}`, t('actions.speed', { speed: speed.toLocaleString('en-US') }), { type: 'speed', speed }),
    ),
    clock('speed-max', t('actions.max'), { type: 'speed', speed: 'max' }),
  ];
}

function pageChoices(t: Translate, actions: PageActions): Choice[] {
  const change = (changes: Partial<Settings>) => () => store().settings.getState().change(changes);
  const { inspectorOpen, language } = store().settings.getState();
  const restart = action('restart', t('actions.restart'), () => startPreset('shop'), ['reset', 'home']);
  // A lesson has its own way to start over.
  const isOwn = store().activity.current.kind === 'sandbox' && !store().playback.getState().isLocked;
  return [
    ...actions.panels.map(({ id, title, open }) => ({
      ...action(`panel-${id}`, t('actions.panel', { title }), open, ['panel', 'drawer', id]),
      alias: title,
    })),
    action(
      'inspector',
      inspectorOpen ? t('actions.hideInspector') : t('actions.showInspector'),
      change({ inspectorOpen: !inspectorOpen }),
      ['inspector', 'panel'],
    ),
    action('rail-build', t('actions.build'), () => actions.rail('build'), ['rail', 'build', 'add']),
    action('rail-break', t('actions.break'), () => actions.rail('break'), ['rail', 'break', 'fault', 'chaos']),
    action('explore', t('actions.explore'), () => actions.explore(true), ['graph', 'objects', 'explore']),
    action('stage', t('actions.stage'), () => actions.explore(false), ['stage']),
    {
      ...action('text', t('actions.text'), actions.text, ['text', 'screen reader', 'list', 'accessibility']),
      shortcut: 'T',
    },
    ...(canComparePlatforms(store())
      ? [action('ways', t('actions.ways'), actions.ways, ['compare', 'compose', 'docker', 'ansible', 'script', 'why'])]
      : []),
    action('cluster', t('actions.cluster'), actions.cluster, [
      'cluster',
      'topology',
      'nodes',
      'scenario',
      'yaml',
      'new',
    ]),
    ...(isOwn ? [{ ...restart, alias: t('actions.startOver') }] : []),
    action('sessions', t('actions.sessions'), actions.sessions, ['sessions', 'saved', 'open', 'file']),
    action('files', t('actions.files'), () => navigate({ dialog: 'files' }), ['upload', 'folder', 'directory', 'home']),
    {
      ...action('language', t('actions.language'), change({ language: language === 'ko' ? 'en' : 'ko' }), [
        'language',
        'korean',
        'english',
        '한국어',
        t('languageKeywords'),
      ]),
    },
    action('theme-light', t('actions.light'), change({ theme: 'light' }), ['theme', 'light']),
    action('theme-dark', t('actions.dark'), change({ theme: 'dark' }), ['theme', 'dark']),
    action('theme-system', t('actions.system'), change({ theme: 'system' }), ['theme', 'system']),
    { ...action('keys', t('actions.keys'), actions.keyMap, ['keyboard', 'shortcuts', 'help']), shortcut: '?' },
    action('manual', t('actions.manual'), openManual, ['manual', 'documentation', 'docs', 'help']),
  ];
}
