// The rounds in the command palette and in the list of saved sessions.
import type { SessionFile } from '../../../protocol/index.ts';
import type { SessionDescription } from '../../../app/feature-api/feature.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Choice } from '../../../app/shell/palette/choice.ts';
import { ROUND_IDS, roundOf, sessionOf } from '../logic/rounds.ts';
import { startRound } from './start.ts';

export const roundChoices = (language: Language): Choice[] =>
  ROUND_IDS.map((id) => ({
    id: `recall ${id}`,
    group: 'lesson',
    label: translate('recall', language)(`questions.${id}`),
    description: translate('recall', language)('title'),
    words: ['who acts next', 'quiz', 'interview'],
    run: () => void startRound(id),
  }));

export function describeRound(session: SessionFile, language: Language): SessionDescription | undefined {
  const round = roundOf(session);
  return round && { title: translate('recall', language)('title'), preparedCommands: sessionOf(round).commands.length };
}
