import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { MINUTE_US } from '../../../protocol/time.ts';
import { foulOf } from '../logic/rules.ts';
import { scoreOf } from '../logic/score.ts';
import { inspectionOf } from '../../../protocol/index.ts';
import { translate, useLanguage, type Language } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { paragraphs, type Block, type GuideDocument } from '../../../app/guide/document/model.ts';
import type { StatusFacts } from '../../../app/guide/status/facts.ts';
import { chooseStatus } from '../../../app/guide/status/choose.ts';
import { Status, type StatusProps } from '../../../app/guide/status/Status.tsx';
import { Steps } from '../../../app/guide/status/steps/Steps.tsx';
import { stepListOf } from '../../../app/guide/status/situation.ts';
import { useFacts } from '../../../app/guide/status/useFacts.ts';
import { Preparation } from './Preparation.tsx';
import { shopImages } from './record.ts';
import { StormResult } from './StormResult.tsx';
import { Strip } from './Strip.tsx';
import { formatCoins, useMinutes, usePhase } from './use-storm.ts';
import { enterLesson } from '../../lesson/page/startup.ts';

/** "Start the storm" skips to this long before it. */
const LEAD_US = 5_000_000;
/** The storm takes two real minutes. At Auto it would take more than ten. */
const STORM_SPEED = 5;

/** Replaces Auto with the storm's speed until the returned function is called. A speed that the user chose stays. */
function replaceAutoTempo(): (() => void) | undefined {
  const owner = store();
  if (owner.playback.getState().clock.mode !== 'auto') return undefined;
  owner.clock({ type: 'speed', speed: STORM_SPEED });
  return () => {
    const isUnchanged = owner.playback.getState().fixedSpeed === STORM_SPEED;
    if (isUnchanged && !owner.session.isServed) owner.clock({ type: 'speed', speed: 'auto' });
  };
}
/** How long a result stays during the storm. */
const RESULT_US = 30_000_000;

/** The storm of the day in the guide: the preparation, the storm itself and the result. */
export function Storm(props: StatusProps) {
  const phase = usePhase();
  const minutes = useMinutes();
  const seed = useStore(store().playback, (state) => state.seed);
  const [closed, setClosed] = useState(false);
  if (closed && phase === 'before') setClosed(false);
  if (phase === 'before' || phase === 'during') return <RunningStorm started={phase === 'during'} />;
  if (phase === 'none' || closed || minutes.length === 0) return <Status {...props} />;
  return <StormResult key={seed} minutes={minutes} onLesson={enterLesson} onClose={() => setClosed(true)} />;
}

function RunningStorm({ started }: { readonly started: boolean }) {
  const language = useLanguage();
  const t = translate('storm', language);
  const facts = useFacts(false);
  const minutes = useMinutes();
  const storm = useStore(store().playback, ({ topology }) => topology?.storm);
  const [preparing, setPreparing] = useState(false);
  useEffect(() => (started ? replaceAutoTempo() : undefined), [started]);
  useEffect(() => {
    const resume = preparing ? store().holdTime() : undefined;
    return () => void resume?.();
  }, [preparing]);
  if (!storm) return null;
  const prepare = { label: t(started ? 'change' : 'prepare'), primary: !started, run: () => setPreparing(true) };
  const actions = { kind: 'actions', actions: [prepare] } as const;
  const total = Math.round((storm.toUs - storm.fromUs) / MINUTE_US);
  const current = Math.min(total, minutes.length + 1);
  const {
    title,
    text,
    timeline = [],
  } = started
    ? situationOf(facts, language)
    : {
        title: t('before.title', { count: Math.max(1, Math.ceil((storm.fromUs - facts.nowUs) / MINUTE_US)) }),
        text: t('before.text'),
      };
  const score = {
    kind: 'figure',
    content: <Strip minutes={minutes} label={t('coins', { coins: formatCoins(scoreOf(minutes)) })} />,
  } as const;
  const document: GuideDocument = {
    source: 'storm',
    label: t('label'),
    eyebrow: t('title'),
    progress: started ? { current, total, label: t('minute', { current, total }) } : undefined,
    step: {
      id: 'storm',
      title,
      blocks: [...paragraphs(text), ...practiceNote(language), ...(started ? [score, ...timeline] : [actions])],
    },
    next: started ? prepare : { label: t('start'), run: () => store().skip([storm.fromUs - LEAD_US, 'storm', '']) },
  };
  return (
    <>
      <DocumentView document={document} />
      {preparing && <Preparation onClose={() => setPreparing(false)} />}
    </>
  );
}

/** Says right away that the run has become practice, while the user can still undo the cause. */
function practiceNote(language: Language): Block[] {
  const { world, session } = store();
  const foul = foulOf(session.file, shopImages(world, Infinity));
  return foul ? [{ kind: 'note', text: translate('storm', language)(`practice.${foul}`) }] : [];
}

/** A traffic spike matters more than anything except an outage or a node failure that nobody has noticed yet. */
function situationOf(facts: StatusFacts, language: Language) {
  const t = translate('storm', language);
  const { world, playback } = store();
  const [start, end] =
    playback.getState().topology?.storm?.events.filter(({ command }) => command.type === 'traffic') ?? [];
  const isUrgent = facts.outage !== undefined || facts.actions.some(({ wait }) => wait?.kind === 'notice');
  if (start?.command.type === 'traffic' && end && start.atUs <= facts.nowUs && facts.nowUs < end.atUs && !isUrgent) {
    const { streams = [] } = inspectionOf(world.get('actors', 'users/traffic'), 'traffic') ?? {};
    const isSlow = streams.some(({ last }) => last.lost > 0 || last.slowestUs > 1_000_000);
    const text = isSlow ? t('spike.overloaded') : facts.users === 'served' ? t('spike.served') : t('spike.failing');
    return { title: t('spike.title', { rate: start.command.requestsPerSecond }), text };
  }
  const { topic, title, text, action } = chooseStatus(facts, language);
  const isOver = topic === 'action' && (action?.closedUs ?? Infinity) < facts.nowUs - RESULT_US;
  if (topic === 'summary' || isOver) return { title: t('quiet.title'), text: t('quiet.text') };
  const content = action && <Steps {...stepListOf(action, facts, language)} />;
  return { title, text, timeline: content ? [{ kind: 'figure', content } as const] : [] };
}
