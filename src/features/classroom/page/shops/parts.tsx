// What the teacher's and the students' pages both show.
import { useStore } from 'zustand';
import type { ShopEntry, ShopsView } from '../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { StatusDot } from '../../../../app/ui/index.ts';
import { ROUND_IDS, ROUNDS } from '../../logic/shops/rounds.ts';
import { elapsedSeconds, type ShopStatus, TONES } from './status.ts';

type ViewProps = { readonly shops: ShopsView };

export function RoundLabel({ shops: { round, attempt } }: ViewProps) {
  const { t } = useTexts('shops');
  return t(attempt > 1 ? 'roundAgain' : 'round', {
    round: ROUND_IDS.indexOf(round) + 1,
    rounds: ROUND_IDS.length,
    attempt,
  });
}

export function Loading() {
  const { t } = useTexts('shops');
  const fraction = useStore(store().playback, ({ progress }) => progress?.fraction);
  return (
    <label className="shops__loading" role="status">
      {t('loading')}
      <progress value={fraction} />
    </label>
  );
}

export function Countdown({ shops }: ViewProps) {
  const { t } = useTexts('shops');
  const [elapsed, { seconds }] = [elapsedSeconds(shops), ROUNDS[shops.round]];
  return (
    <label className="shops__time">
      <span>{t(shops.isPaused ? 'pausedAt' : 'resultIn', { seconds: seconds - elapsed })}</span>
      <progress value={elapsed} max={seconds} />
    </label>
  );
}

const DOTS = { ok: 'ok', warn: 'wait', bad: 'bad', idle: 'done' } as const;

export function Status({ status }: { readonly status: ShopStatus }) {
  return <StatusDot tone={DOTS[TONES[status]]}>{useTexts('shops').t(`status.${status}`)}</StatusDot>;
}

/** What Kubernetes is doing about the failure at the view's moment. */
export function Happening({ shops: { round, moment } }: ViewProps) {
  const { t } = useTexts('shops');
  if (round !== 'power') return t(`rounds.${round}.happening`);
  const lost = moment.nodes.find(({ isPowered }) => !isPowered);
  return lost ? t(lost.isReady ? 'node.unnoticed' : 'node.noticed', { node: lost.name }) : t('node.allOn');
}

/** Why a shop got its result. */
export function Reason({ entry: { result, id, setup }, shops }: ViewProps & { readonly entry: ShopEntry }) {
  const { t } = useTexts('shops');
  if (!result) return null;
  const failed = shops.moment.shops[id]?.failed ?? 0;
  const problem = result.outcome !== 'up' && !['late', 'wrongProbe'].includes(result.reason) && setup?.problem;
  const hadGap = ['spread', 'oneNode'].includes(result.reason) && failed > 0;
  return [
    t(`reasons.${result.reason}`, { count: 1, ...result.facts }),
    hadGap && t('gap', { count: failed }),
    problem && problem !== 'otherApp' && problem !== result.reason && t(`hadProblem.${problem}`, { ...setup?.culprit }),
  ]
    .filter(Boolean)
    .join(' ');
}
