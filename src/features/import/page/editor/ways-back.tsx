// How the user gets back to the editor while the guide or the inspector has its place.
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { clusterAt } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { useOpenSources } from '../../../../app/feature-api/index.ts';
import { showGuide } from '../../../../app/shell/column/panes.ts';
import { pageState, type PlaybackState, store, type Target, viewUs } from '../../../../app/state/index.ts';
import { actionsOf } from '../../../../app/state/queries/actions.ts';
import { Button, Glyph, useThrottled } from '../../../../app/ui/index.ts';
import { yamlPanel } from '../open.ts';
import { mistakeFinding } from '../verdict/mistake-findings.ts';
import { bySeverity } from '../verdict/finding.ts';
import { jobFindings } from '../verdict/job-findings.ts';
import { entryOf, link, showObject } from './link.ts';
import { openRun } from './run.ts';
import './own-yaml.css';

const REFRESH_MS = 500;

const wholeState = (state: PlaybackState): PlaybackState => state;

const reopen = (): void => (yamlPanel.setState('open'), showGuide());

/** Names what the guide doesn't: a rejected object, or a Job that hasn't failed or no longer exists. */
export function EditorLink() {
  const { t } = useTexts('ownYaml');
  const language = useLanguage();
  const nowUs = viewUs(useThrottled(store().playback, wholeState, REFRESH_MS));
  const isCovered = useOpenSources().length > 0;
  const isOpen = useStore(yamlPanel) === 'open';
  const run = openRun();
  useEffect(() => {
    if (!isCovered && run && yamlPanel.getState() === 'behind') yamlPanel.setState('open');
  }, [isCovered, run]);
  if (pageState.getState().presenting || isOpen) return null;
  if (isCovered) return run?.isForDrill && <p className="own-yaml__link tone--wait">{t('drillCopy.warning')}</p>;
  const cluster = clusterAt(store(), nowUs);
  const mistakes = cluster.source.files?.mistakes?.(cluster).map((one) => mistakeFinding(one, language)) ?? [];
  const jobs = jobFindings(store(), nowUs, language).filter(({ explains = '' }) => !store().world.object(explains));
  // Good news would look like a verdict on the failure that the user has caused.
  const isBroken = actionsOf(store().world).some(({ kind }) => kind === 'node-failure' || kind === 'stop');
  const [first] = [...mistakes, ...jobs].filter(({ tone }) => !isBroken || tone !== 'ok').sort(bySeverity);
  return (
    (run ?? first) && (
      <div className={`own-yaml__link tone--${first?.tone}`}>
        {first && (
          <p>
            <Glyph tone={first.tone} /> {first.title}
          </p>
        )}
        {run && <Button onClick={reopen}>{t('reopen')}</Button>}
      </div>
    )
  );
}

export function LinesLink({ target }: { readonly target: Target }) {
  const { t } = useTexts('ownYaml');
  const isGuideShown = useStore(pageState, (state) => state.isGuideShown);
  const isOpen = useStore(yamlPanel) === 'open';
  const entry = openRun() && entryOf(store().world, target.key);
  if (!entry || (isOpen && isGuideShown)) return null;
  const show = (): void => (reopen(), link.setState({ front: 'editor' }), showObject(target.key));
  return <Button onClick={show}>{t('showLines')}</Button>;
}
