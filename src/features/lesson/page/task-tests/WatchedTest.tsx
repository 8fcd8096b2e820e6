import { useStore } from 'zustand';
import { DocumentView } from '../../../../app/guide/document/DocumentView.tsx';
import { paragraphs, type GuideDocument } from '../../../../app/guide/document/model.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store, viewUs, wordsOf } from '../../../../app/state/index.ts';
import { SETUP_TERMINAL } from '../../logic/actions.ts';
import { textAt } from '../document.ts';
import type { Watched } from '../player-state.ts';
import type { Player } from '../player.ts';
import { FailedTest } from './FailedTest.tsx';
import { playTest, stopWatching } from './watch.ts';

/** What the test did, without its preparation and without the repetitions of a command that it tried again. */
const actionsOf = ({ result }: Watched) =>
  result.commands
    .filter(
      ({ command }) =>
        command.type !== 'terminal' || (command.terminal !== SETUP_TERMINAL && command.input !== '\u0003'),
    )
    .map(({ atUs, command }) => ({ atUs, text: `\`${wordsOf(command).replaceAll('`', "'")}\`` }))
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);

function timeOf(us: number): string {
  const seconds = Math.round(us / 1_000_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** The guide while the stage shows the copy in which a test failed. */
export function WatchedTest({ player, watched }: { readonly player: Player; readonly watched: Watched }) {
  const { t } = useTexts('taskTests');
  const text = textAt(player, player.state.getState().at, useLanguage());
  const { index, result, fromUs } = watched;
  const moments = [...actionsOf(watched), { atUs: result.endUs, text: t('fails') }];
  const isOpen = useStore(store().playback, ({ progress }) => !progress && store().session.keeper.held !== undefined);
  const current = useStore(store().playback, (playback) =>
    moments.findLastIndex(({ atUs }) => atUs <= viewUs(playback)),
  );
  const entries = moments.map((moment, at) => ({
    time: timeOf(moment.atUs - fromUs),
    text: moment.text,
    state: at === current ? ('current' as const) : at < current ? ('done' as const) : ('upcoming' as const),
  }));
  const back = { label: t('back'), run: () => void stopWatching(store(), player) };
  const document: GuideDocument = {
    source: 'lesson',
    label: useTexts('lesson').t('label'),
    eyebrow: t('label'),
    step: {
      id: 'test',
      title: text.inline(text.step.tests[index]!.name),
      blocks: [
        ...paragraphs(t('copy')),
        { kind: 'timeline', label: t('actions'), entries },
        { kind: 'figure', content: <FailedTest player={player} index={index} failure={result.failure!} /> },
      ],
    },
    back: { label: t('again'), run: isOpen ? () => playTest(store(), fromUs, result.endUs) : undefined },
    next: back,
    leave: back,
  };
  return <DocumentView document={document} />;
}
