import { useState } from 'react';
import { lessonFor, worstMinuteOf } from '../logic/debrief.ts';
import { stormOf } from '../logic/draw.ts';
import { foulOf } from '../logic/rules.ts';
import { costOf, scoreOf, stripOf } from '../logic/score.ts';
import { stormDayOf, type TrafficMinute } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { pageAddress } from '../../../app/ui/page-address.ts';
import { useShareLink } from '../../../app/export/share-address.ts';
import { store } from '../../../app/state/index.ts';
import { copyText } from '../../../app/ui/index.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { compact, type Action, type Block, type GuideDocument } from '../../../app/guide/document/model.ts';
import { ParTable } from './ParTable.tsx';
import { recordOf, shopImages } from './record.ts';
import { Strip } from './Strip.tsx';
import { formatCoins } from './use-storm.ts';

interface StormResultProps {
  readonly minutes: readonly TrafficMinute[];
  readonly onLesson: (id: string) => void;
  readonly onClose: () => void;
}

/** The score, how it compares with par, and what went wrong in the worst minute. */
export function StormResult({ minutes, onLesson, onClose }: StormResultProps) {
  const { t } = useTexts('storm');
  const [copied, setCopied] = useState(false);
  const shared = useShareLink(null);
  const { file } = store().session;
  const day = stormDayOf(file) ?? '';
  // Checked once, so that changes after the storm don't count.
  const [foul] = useState(() => foulOf(file, shopImages(store().world, file.topology.storm!.toUs)));
  const [worst] = useState(() => worstMinuteOf(recordOf(store(), minutes)));
  const diagnosis = worst?.diagnosis;
  const coins = formatCoins(scoreOf(minutes));
  const sum = (of: (minute: TrafficMinute) => number): number =>
    minutes.reduce((total, minute) => total + of(minute), 0);
  const [answered, failed] = [sum((minute) => minute.answered), sum((minute) => minute.failed)];
  const copy = async (): Promise<void> => {
    // If the session is too long for a link or contains Secrets, link to the storm alone.
    const link = shared.status === 'ready' ? shared.address : `${pageAddress()}#storm=${day}`;
    const score = t('coins', { coins }) + (foul ? ` (${t('result.practice')})` : '');
    setCopied(await copyText(`Kubeglass · ${file.seed}\n${stripOf(minutes)} ${score}\n${link}`));
  };
  const totals = [
    t('result.answered', { answered, total: answered + failed }),
    t('result.spent', { coins: Math.round(sum(costOf)) }),
  ];
  const debrief = compact(
    worst ? t('result.worst', { minute: worst.minute, count: worst.failed }) : t('result.noneFailed'),
    diagnosis && t(`causes.${diagnosis.cause}`, { node: '', total: 0, ...diagnosis }),
  );
  const lesson = diagnosis && lessonFor[diagnosis.cause];
  const lessonAction = lesson && { label: t(`lessons.${lesson}`), run: () => onLesson(lesson) };
  const copyAction = {
    label: t(copied ? 'result.copied' : 'result.copy'),
    run: shared.status === 'loading' ? undefined : () => void copy(),
  };
  const blocks = compact<Block>(
    foul && { kind: 'paragraph', text: t(`practice.${foul}`) },
    { kind: 'figure', content: <ParTable key={day} day={day} score={scoreOf(minutes)} /> },
    { kind: 'paragraph', text: debrief.join(' ') },
    { kind: 'actions', actions: compact<Action>(lessonAction, copyAction) },
    { kind: 'figure', content: <Strip minutes={minutes} /> },
    { kind: 'note', text: totals.join(' ') },
  );
  const document: GuideDocument = {
    source: 'storm',
    label: t('label'),
    eyebrow: t('title'),
    step: { id: 'result', title: t('result.title', { coins }), blocks },
    next: { label: t('result.again'), run: () => store().start(stormOf(day)) },
    leave: { label: t('result.close'), run: onClose },
  };
  return <DocumentView document={document} />;
}
