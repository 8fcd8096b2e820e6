import { useCallback, useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { exportFile } from '../../export/exports.ts';
import type { Answer } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, seenUs } from '../../state/index.ts';
import { Button, Icon, IconButton, Menu } from '../../ui/index.ts';
import { Spans } from './Spans.tsx';
import { Stations } from './Stations.tsx';
import { Steps } from './Steps.tsx';
import './causes.css';

type Story = Extract<Answer, { about: 'story' }>;

/**
 * Explains why something happened, step by step from the user action or timer that started it. The stage shows the
 * cluster at the time of each step.
 */
export function CausesPanel() {
  const { t } = useTexts('causes');
  const span = useStore(store().trail, (trail) => trail.span);
  const steps = useStore(store().trail, (trail) => trail.steps);
  const at = useStore(store().trail, (trail) => trail.at);
  const story = useStory(span);
  const follow = useCallback((id: number) => store().follow(id), []);
  useStopFollowingOnClose();
  if (span === null) {
    return (
      <div className="causes causes--empty">
        <p>{t('empty')}</p>
        <Export />
      </div>
    );
  }
  const current = steps[at];
  const walk = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    walkTo(at + by);
  };
  return (
    <div className="causes">
      <div className="causes__way" onKeyDown={walk}>
        <div className="causes__tools">
          <IconButton label={t('earlier')} disabled={at <= 0} onClick={() => walkTo(at - 1)}>
            <Icon name="chevronUp" />
          </IconButton>
          <IconButton label={t('later')} disabled={at >= steps.length - 1} onClick={() => walkTo(at + 1)}>
            <Icon name="chevronDown" />
          </IconButton>
          <span className="causes__count">{steps.length > 0 && t('step', { at: at + 1, count: steps.length })}</span>
          <Export story={story} />
          <IconButton label={t('stop')} onClick={() => store().follow(null)}>
            <Icon name="close" />
          </IconButton>
        </div>
        {story && steps.length === 0 ? (
          <p className="causes__soft">{t('forgotten')}</p>
        ) : (
          <Steps steps={steps} at={at} onStep={walkTo} />
        )}
      </div>
      <div className="causes__picture">
        {story && current && <Stations story={story} current={current} />}
        {story && story.spans.length > 0 && <Spans story={story} current={current} onPick={follow} />}
        {story && story.more > 0 && <p className="causes__soft">{t('more', { count: story.more })}</p>}
      </div>
    </div>
  );
}

/** Selects a step. The stage seeks to its time and highlights its path. */
function walkTo(at: number): void {
  const { steps } = store().trail.getState();
  const step = steps[at];
  if (!step) return;
  store().trail.setState({ at });
  store().seek(seenUs(step));
}

function useStory(span: number | null): Story | undefined {
  const [story, setStory] = useState<Story & { readonly of: number }>();
  useEffect(() => {
    if (span === null) return undefined;
    let wanted = true;
    store()
      .session.ask({ about: 'story', span })
      .then((answer) => {
        if (!wanted) return;
        setStory({ ...answer, of: span });
        const steps = answer.chain.toReversed();
        const { onward } = store().trail.getState();
        store().trail.setState({ steps, at: steps.length - 1 });
        if (onward) walkTo(0);
      })
      // The host disconnected before it answered.
      .catch(() => undefined);
    return () => void (wanted = false);
  }, [span]);
  return story?.of === span ? story : undefined;
}

/** Exports the trace as a file for ui.perfetto.dev or chrome://tracing. */
function Export({ story }: { readonly story?: Story | undefined }) {
  const { t } = useTexts('causes');
  const save = async (fromUs: number, toUs: number): Promise<void> => {
    const { json } = await store().session.ask({ about: 'trace', fromUs, toUs });
    await exportFile('kubeglass-trace.json', json);
  };
  const { nowUs } = store().playback.getState();
  const works = story?.works ?? [];
  const items = [
    ...(works.length === 0
      ? []
      : [
          {
            id: 'story',
            label: t('exportStory'),
            onSelect: () => void save(works[0]!.fromUs, Math.max(...works.map(({ toUs }) => toUs))),
          },
        ]),
    { id: 'all', label: t('exportAll'), onSelect: () => void save(0, nowUs) },
  ];
  return (
    <Menu items={items} align="end">
      <Button look="quiet" title={t('exportHint')}>
        {t('export')}
      </Button>
    </Menu>
  );
}

/** Clears the highlights on the stage when the panel closes, but not when Strict Mode mounts it a second time. */
function useStopFollowingOnClose(): void {
  const isOpen = useRef(false);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
      queueMicrotask(() => isOpen.current || store().follow(null));
    };
  }, []);
}
