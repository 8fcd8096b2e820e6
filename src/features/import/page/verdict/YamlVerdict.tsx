import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { useHeadline } from '../../../../app/guide/document/headline.ts';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatVirtual, useTexts } from '../../../../app/i18n/index.ts';
import { contributions } from '../../../../app/feature-api/index.ts';
import { focusGuide, showGuide } from '../../../../app/shell/column/panes.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, Glyph, Icon, IconButton } from '../../../../app/ui/index.ts';
import { LINE_MARKER } from '../../../../diagnosis/words.ts';
import { link, showLine } from '../editor/link.ts';
import { cancelRun, runFiles, runState } from '../editor/run.ts';
import { RunOptions } from '../editor/RunOptions.tsx';
import { shorten } from '../Finding.tsx';
import { yamlPanel } from '../open.ts';
import { isProblem } from './finding.ts';
import { Fixes, LastFix } from './Fixes.tsx';
import { Inventions } from './Inventions.tsx';
import type { PlacedFinding, VerdictState } from './useVerdict.ts';
import './verdict.css';

const RESULT_TONES = { passed: 'ok', failed: 'bad', couldNotTell: 'wait' } as const;

/** What became of the user's files, the worst first, and what this run didn't test. */
export function YamlVerdict({ verdict }: { readonly verdict: VerdictState }) {
  const { t } = useTexts('ownYaml');
  const { findings, result, unlisted, notTested, files, run, facts, isStarting, isEdited } = verdict;
  const { title, tone: firstTone } = findings[0]!;
  const tone = result === 'couldNotTell' ? 'wait' : firstTone;
  const problems = findings.filter(isProblem).length + unlisted;
  const root = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const hasSelection = useStore(store().selection, ({ selected }) => selected !== null);
  const isInFront = useStore(link, ({ front }) => front === 'verdict') && !hasSelection;
  useHeadline(root, title);
  useEffect(() => void (body.current!.scrollTop = 0), [isStarting, tone]);
  const turn = (): void => (showGuide(), link.setState({ front: isInFront ? 'editor' : 'verdict' }));
  return (
    <section ref={root} className={`card yaml-verdict tone--${tone}`} aria-label={t('verdict')} aria-busy={isStarting}>
      <LastFix />
      <header>
        <Glyph tone={tone} />
        <h2 className="guide__title" aria-live="polite">
          {shorten(title)}
        </h2>
        <small>
          {result && <b className={`tag tone--${RESULT_TONES[result]}`}>{t(`result.${result}`)}</b>}
          {problems > 1 && <span>{t('problems', { problems })}</span>}
        </small>
        <IconButton label={t(isInFront ? 'showText' : 'showVerdict')} className="yaml-verdict__turn" onClick={turn}>
          <Icon name={isInFront ? 'chevronDown' : 'chevronUp'} />
        </IconButton>
      </header>
      {isEdited && !isStarting && <p className="yaml-verdict__stale">{t('edited')}</p>}
      {run && facts.isPast && (
        <p className="yaml-verdict__stale">{t('past', { time: formatVirtual(facts.nowUs).slice(0, 8) })}</p>
      )}
      <div ref={body} className="yaml-verdict__body" data-scrolls tabIndex={0}>
        {findings.map((finding, index) => (
          <FindingView
            key={index}
            finding={finding}
            hasTitle={finding.title !== (findings[index - 1]?.title ?? title)}
            namesFile={files.length > 1}
            run={isEdited ? undefined : run}
          />
        ))}
        {unlisted > 0 && <p>{t('unlisted', { more: unlisted })}</p>}
        {run && !run.isForDrill && <Inventions run={run} />}
        {notTested.length > 0 && (
          <details className="yaml-verdict__caveats">
            <summary>
              {t('notTested.title')} ({notTested.length})
            </summary>
            <BlockView block={{ kind: 'list', items: notTested }} />
          </details>
        )}
      </div>
      <Footer verdict={verdict} />
    </section>
  );
}

interface FindingViewProps {
  readonly finding: PlacedFinding;
  readonly hasTitle: boolean;
  readonly namesFile: boolean;
  /** Set while its fixes apply to the editor's text. */
  readonly run: VerdictState['run'];
}

/** A line marker, with the punctuation that must stay on its row. */
const MARKED = new RegExp(`${LINE_MARKER.source}([.,]?)`);

/** Puts each link where the text marks it. `split` gives a text, a number and its punctuation in turn. */
const withLinks = (text: string, links: readonly ReactNode[]): ReactNode =>
  text.split(MARKED).map((part, index, parts) => {
    if (index % 3 === 0) return <Text key={index} text={part} />;
    if (index % 3 === 2) return null;
    const [own, punctuation] = [links[Number(part) - 1], parts[index + 1]];
    return own ? (
      <Fragment key={index}>
        {' '}
        <span className="yaml-verdict__place">
          ({own}){punctuation}
        </span>
      </Fragment>
    ) : (
      punctuation
    );
  });

function FindingView({ finding, hasTitle, namesFile, run }: FindingViewProps) {
  const { t } = useTexts('ownYaml');
  const { tone, title, text = '', mistake, assumption, detail, lines, actions = [], offers = [] } = finding;
  const isLost = !lines[0] && finding.places?.some(({ line, object }) => line && !object);
  const isInline = !isLost && mistake !== undefined && text.search(LINE_MARKER) >= 0;
  const links = lines.map(
    (place, index) =>
      place && (
        <button
          key={index}
          type="button"
          className="tag tone--accent yaml-verdict__line"
          onClick={() => showLine(place, 'edit')}
        >
          {t(namesFile ? 'lineOfFile' : 'line', {
            context: place.lastLine ? 'range' : isInline ? 'inline' : undefined,
            line: place.line,
            last: place.lastLine,
            path: place.path.split('/').at(-1)!,
          })}
        </button>
      ),
  );
  return (
    <div className={`yaml-verdict__finding tone--${tone}`}>
      {hasTitle && (
        <h3>
          <Glyph tone={tone} /> {shorten(title)}
        </h3>
      )}
      {(text || links[0]) && (
        <p>
          {isInline ? (
            withLinks(text, links)
          ) : (
            <>
              {links[0]} <Text text={isLost ? t('lostLine') : text} /> {links.slice(1)}
            </>
          )}{' '}
          {assumption && (
            <span className="soft">
              <Text text={assumption} />
            </span>
          )}
        </p>
      )}
      {mistake && run && <Fixes mistake={mistake} run={run} />}
      {detail && <samp className="card--well">{shorten(detail)}</samp>}
      {actions.length > 0 && <BlockView block={{ kind: 'actions', actions }} />}
      {offers.length > 0 && (
        <details>
          <summary>{t('lookInto')}</summary>
          {offers.map((block, index) => block.kind !== 'question' && <BlockView key={index} block={block} />)}
        </details>
      )}
    </div>
  );
}

function Footer({ verdict: { run, facts, isStarting } }: { readonly verdict: VerdictState }) {
  const { t } = useTexts('ownYaml');
  const { attempt, last } = useStore(runState);
  const [hasOptions, setHasOptions] = useState(false);
  if (isStarting)
    return (
      <footer>
        <progress aria-label={t('starting')} />
        {attempt && <Button onClick={cancelRun}>{t('cancel')}</Button>}
      </footer>
    );
  const { wait, actions } = facts;
  return (
    <footer>
      {last && <Button onClick={() => setHasOptions(true)}>{t('options')}</Button>}
      {run &&
        contributions('afterImport').map((next) => (
          <Button key={next.shortLabel()} onClick={() => runFiles({}, next.run)}>
            {next.shortLabel()}
          </Button>
        ))}
      {run && actions.some(({ atUs }) => atUs >= run.startUs) && (
        <Button onClick={() => (yamlPanel.setState(undefined), focusGuide())}>{t('steps')}</Button>
      )}
      {run && wait && <Button onClick={() => store().skip(wait)}>{t('skip')}</Button>}
      {hasOptions && last && <RunOptions summary={last.summary} onClose={() => setHasOptions(false)} />}
    </footer>
  );
}
