import { useEffect, useState } from 'react';
import { firstViolation, type Violation } from '../logic/means.ts';
import type { Lesson, Visit } from '../../lesson/logic/index.ts';
import { type Player, viewOf } from '../../lesson/page/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { isPast, store } from '../../../app/state/index.ts';

/** What a terminal runs is known only after its command was logged, so the check repeats this often. */
const CHECK_MS = 400;

/** The first use of means that the lesson doesn't allow, in the cluster that is open. */
export const violationIn = (lesson: Lesson, visits: readonly Visit[]): Violation | undefined =>
  firstViolation(lesson, visits, store().session.file.commands, viewOf(store()));

/** What the student did that doesn't count. */
export const violationText = ({ means }: Violation): string =>
  translate('homework')(means === 'past' ? 'means.past' : 'means.used', { means });

/** Whether Undo is enough to remove a violation. Otherwise, it takes a rewind to its step. */
export const isLastCommand = ({ atUs }: Violation): boolean =>
  (store().session.file.commands.at(-1)?.atUs ?? 0) <= atUs;

export function takeBack(player: Player, violation: Violation): void {
  if (isLastCommand(violation)) void store().branches.undo();
  else if (violation.means === 'past') player.startOver();
  else void player.rewindTo(violation.step);
}

/** Watches for a violation. It also shows a notice, because a panel may be covering the lesson. */
export function useViolation(player: Player): Violation | undefined {
  const [violation, setViolation] = useState<Violation>();
  useEffect(() => {
    const timer = setInterval(() => {
      const playback = store().playback.getState();
      if (isPast(playback) || playback.progress) return;
      const found = player.visits.length > 0 ? violationIn(player.lesson, player.visits) : undefined;
      setViolation((before) => (JSON.stringify(before) === JSON.stringify(found) ? before : found));
    }, CHECK_MS);
    return () => clearInterval(timer);
  }, [player]);
  useEffect(() => {
    if (!violation) return;
    const { tell, dismiss } = store().notices.getState();
    const params = { message: violationText(violation) };
    const action = { label: 'goBack', run: () => takeBack(player, violation) } as const;
    const id = tell({ tone: 'error', key: 'refused', params, action });
    return () => dismiss(id);
  }, [player, violation]);
  return violation;
}
