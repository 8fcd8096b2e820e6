import type { PluginScores, SchedulingDecision } from '../../../../protocol/index.ts';
import { useTexts } from '../../../i18n/index.ts';
import { Glyph } from '../../../ui/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';

interface DecisionProps {
  readonly decision: SchedulingDecision;
}

/** Says how many nodes fit, and why none does. */
export function DecisionSummary({ decision }: DecisionProps) {
  const { t } = useTexts('inside');
  return (
    <>
      <p className="decision__says">
        {t('scheduler.looked', {
          evaluated: decision.evaluated,
          total: decision.nodeCount,
          feasible: decision.feasible,
        })}{' '}
        {decision.feasible === 1 && t('scheduler.onlyOne')}{' '}
        {decision.tied > 1 && t('scheduler.tied', { count: decision.tied })}
      </p>
      {decision.message !== '' && <p className="card--well tone--bad decision__message">{decision.message}</p>}
      {decision.nominatedNode !== '' && (
        <p className="decision__says">
          {t('scheduler.nominated', { node: decision.nominatedNode, victims: decision.victims.join(', ') })}
        </p>
      )}
    </>
  );
}

/**
 * A decision as the scheduler recorded it, with the best node first. The Capacity view shows where a pod fits now, which
 * can differ, and has no results for a large cluster.
 */
export function DecisionMatrix({ decision }: DecisionProps) {
  const { t } = useTexts('inside');
  const title = t('scheduler.matrix', { pod: decision.pod });
  return (
    <>
      <DecisionSummary decision={decision} />
      {decision.nodes.length > 0 && (
        <div className="inside__scroll" tabIndex={0} role="region" aria-label={title}>
          <table className="inside__table matrix">
            <caption className="visually-hidden">{title}</caption>
            <Head scores={decision.scores} />
            <tbody>
              {byRank(decision).map((at) => (
                <NodeRow key={decision.nodes[at]} decision={decision} at={at} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {decision.nodes.length < decision.nodeCount && decision.nodes.length > 0 && (
        <p className="soft">{t('scheduler.shown', { shown: decision.nodes.length, total: decision.nodeCount })}</p>
      )}
    </>
  );
}

function Head({ scores }: { readonly scores: readonly PluginScores[] }) {
  const { t } = useTexts('inside');
  return (
    <thead>
      <tr>
        <th scope="col">{t('scheduler.node')}</th>
        <th scope="col">{t('scheduler.filter')}</th>
        <th scope="col" className="inside__number">
          {t('scheduler.total')}
        </th>
        {scores.map(({ plugin, weight }) => (
          <th key={plugin} scope="col" className="inside__number" title={t('scheduler.weight', { weight })}>
            {plugin} <span className="matrix__weight">×{weight}</span>
          </th>
        ))}
      </tr>
    </thead>
  );
}

function NodeRow({ decision, at }: { readonly decision: SchedulingDecision; readonly at: number }) {
  const { t } = useTexts('inside');
  const { nodes, verdicts, scores, totals, chosen } = decision;
  const verdict = verdicts[at];
  const isChosen = nodes[at] === chosen;
  return (
    <tr className={isChosen ? 'matrix__chosen' : ''}>
      <th scope="row" className="matrix__node">
        {nodes[at]}
        {isChosen && <span className="tag tone--accent matrix__mark">{t('scheduler.chosen')}</span>}
      </th>
      <td className={`matrix__verdict tone--${verdict ? 'bad' : 'ok'}`}>
        <Glyph tone={verdict ? 'bad' : 'ok'} />{' '}
        {verdict ? <Refusal plugin={verdict.plugin} reasons={verdict.reasons} /> : t('scheduler.fits')}
      </td>
      <td className="inside__number matrix__total">{totals[at] ?? '–'}</td>
      {scores.map((score) => (
        <ScoreCell key={score.plugin} score={score} at={at} />
      ))}
    </tr>
  );
}

function Refusal({ plugin, reasons }: { readonly plugin: string; readonly reasons: readonly string[] }) {
  return (
    <>
      <strong>{plugin}</strong> <Breakable text={reasons.join(', ')} />
    </>
  );
}

/** The weighted score, with a bar relative to the plugin's maximum and the calculation in a tooltip. */
function ScoreCell({ score, at }: { readonly score: PluginScores; readonly at: number }) {
  const { t } = useTexts('inside');
  const weighted = score.weighted[at];
  if (weighted == null) return <td className="inside__number">–</td>;
  const words = t('scheduler.raw', { raw: score.raw[at], normalized: score.normalized[at], weight: score.weight });
  return (
    <td className="inside__number matrix__score" title={words}>
      {weighted}
      <span
        className="matrix__bar"
        aria-hidden="true"
        style={{ inlineSize: `${Math.min(100, weighted / score.weight)}%` }}
      />
    </td>
  );
}

/** Sorts nodes: the chosen one first, then by total score, with filtered-out nodes last. */
function byRank({ nodes, totals, chosen, verdicts }: SchedulingDecision): number[] {
  const rank = (at: number): number => (nodes[at] === chosen ? Infinity : verdicts[at] ? -Infinity : (totals[at] ?? 0));
  return nodes.map((_, at) => at).sort((a, b) => rank(b) - rank(a) || a - b);
}
