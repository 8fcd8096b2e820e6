import { useTexts } from '../../../app/i18n/index.ts';
import { StandInOffer } from '../../../app/registry/stand-ins/StandInOffer.tsx';
import { Glyph } from '../../../app/ui/index.ts';
import type { AppOutcome, AppSummary, Entrance, GuessedCall } from '../logic/types.ts';
import { Finding, labelOf } from './Finding.tsx';
import { requestsText, shortName, warningText } from './verdict.ts';

const callLabel = ({ workload, address }: Omit<GuessedCall, 'source'>): string => `${shortName(workload)} → ${address}`;

const entranceLabel = ({ object, host = '', port, path }: Entrance): string =>
  object.kind === 'Service' ? `${labelOf(object)}:${port}` : `${labelOf(object)} (${host}${path})`;

/** How an app will run: its programs, its calls and its users. */
export function AppFindings({
  app,
  byEntrance,
}: {
  readonly app: AppSummary;
  readonly byEntrance: AppOutcome['byEntrance'];
}) {
  const { t } = useTexts('importing');
  const { simulated, standIns, calls, entrances, adaptations } = app;
  const fails = byEntrance?.some(({ failed }) => failed > 0);
  const changes = adaptations.map(({ code, object, detail = '' }) => ({
    name: labelOf(object),
    text: t(`app.adaptations.${code}`, { detail }),
  }));
  return (
    <>
      <Finding
        tone="ok"
        title={t('app.simulated', { count: simulated.length })}
        preview={simulated.join(', ')}
        rows={simulated.map((name) => ({ name }))}
      />
      <Finding
        tone={standIns.some(({ reason }) => reason === 'tag') ? 'wait' : 'ok'}
        title={t('app.standIns', { count: standIns.length + simulated.length, replaced: standIns.length })}
        preview={standIns.map(({ image }) => image.split('/').at(-1)).join(', ')}
        rows={standIns.map(({ image, reason }) => ({ name: image, text: t(`app.reasons.${reason}`) }))}
      />
      <Finding
        tone="ok"
        title={t('app.calls', { count: calls.length })}
        preview={calls.map(callLabel).join(', ')}
        rows={calls.map((call) => ({ name: callLabel(call), text: t('app.guessedFrom', { source: call.source }) }))}
      />
      <Finding
        tone={fails ? 'bad' : byEntrance ? 'ok' : 'done'}
        title={t(fails ? 'app.failingEntrances' : 'app.entrances')}
        preview={entrances.map(entranceLabel).join(', ')}
        rows={entrances.map((one, index) => ({
          name: entranceLabel(one),
          text: byEntrance?.[index]?.failed ? requestsText(byEntrance[index], t) : t('app.entrance'),
        }))}
      />
      {entrances.length === 0 && simulated.length + standIns.length > 0 && (
        <p className="import__finding import__fact tone--done">
          <Glyph tone="done" />
          <strong>{t('app.noEntrance')}</strong>
        </p>
      )}
      <Finding
        tone={adaptations.every(({ code }) => code === 'ingress') ? 'ok' : 'wait'}
        title={t('app.controller')}
        preview={changes[0]?.text}
        rows={changes}
      />
    </>
  );
}

interface AppFailuresProps {
  readonly outcome: AppOutcome;
  readonly onStandIns: (images: readonly string[]) => void;
}

/** The calls that failed in the trial, likely mistakes, and the failures that Kubeglass may have caused. */
export function AppFailures({ outcome: { failedCalls = [], limits = [], review }, onStandIns }: AppFailuresProps) {
  const { t } = useTexts('importing');
  return (
    <>
      <Finding
        tone="bad"
        title={t('app.failedCalls', { count: failedCalls.length })}
        preview={failedCalls.map(callLabel).join(', ')}
        rows={failedCalls.map((call) => ({
          name: callLabel(call),
          text: `${t(`app.outcomes.${call.outcome}`)} ${call.isBlocked ? t('app.blocked') : ''}`,
        }))}
      />
      {review && (
        <Finding
          tone="wait"
          isOpen
          title={t('app.warnings', { count: review.warnings.length })}
          rows={review.warnings.map((one) => ({ name: one.subject, text: warningText(one, t) }))}
        />
      )}
      {limits.length > 0 && <StandInOffer problems={limits} onChoose={onStandIns} />}
    </>
  );
}
