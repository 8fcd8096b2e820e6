import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import type { MessageRecord } from '../../../protocol/index.ts';
import { FittedDocument } from '../../../app/guide/document/FittedDocument.tsx';
import type { GuideDocument } from '../../../app/guide/document/model.ts';
import { translate, useLanguage } from '../../../app/i18n/index.ts';
import { navigate, SCRIPTED, store, type Activity } from '../../../app/state/index.ts';
import { FilledText, recordAnswer, ShownMessage, textIn } from '../../lesson/page/index.ts';
import { playedStep } from '../../slides/page/figure.ts';
import { useComparison, useSubjects } from '../../slides/page/slide-stage.ts';
import { keepQuestion, reviewFrame } from './review.ts';

/** Shows the question's view and moment. Returns the message that it replays, if there is one. */
function usePicture({ source, visits, slide }: Activity<'review'>): MessageRecord | undefined {
  useComparison(source.steps[visits.length - 1]!.compare === 'open');
  useLayoutEffect(() => {
    const { view = 'cluster', subject, atUs, panel } = slide;
    navigate({ view, subject }, SCRIPTED);
    store().seek(atUs);
    if (panel) store().settings.getState().change({ drawerOpen: true, drawerPanel: panel });
    store().highlight.setState({ isAsking: true });
    return () => store().highlight.setState({ isAsking: false });
  }, [slide]);
  return visits.at(-1)!.message;
}

/** Asks a lesson's question again. One that is missed again stays for the next review. */
export function ReviewGuide({ activity }: { readonly activity: Activity<'review'> }) {
  const { source, visits, review } = activity;
  const at = visits.length - 1;
  const language = useLanguage();
  const [answer, setAnswer] = useState(activity.answer);
  useEffect(() => keepQuestion({ ...review, answer }), [review, answer]);
  const played = useMemo(() => playedStep(source, at, visits), [source, at, visits]);
  useSubjects(played.context);
  const message = usePicture(activity);
  const onAnswer = (choice: string): void => {
    if (answer === undefined) recordAnswer(source, at, Number(choice));
    setAnswer(Number(choice));
  };
  const text = new FilledText(source, at, language, visits[at]!.values);
  const blocks = text.step.blocks.map((block) => text.block(block));
  const t = translate('recall', language);
  const note = source.steps[at]!.predict ? [{ kind: 'note', text: t('review.predicted') } as const] : [];
  const document: GuideDocument = {
    source: 'lesson',
    label: t('review.title'),
    eyebrow: textIn(source, language).title,
    step: {
      id: 'review',
      title: text.title,
      blocks: [...note, ...blocks, { ...played.questionIn(language, answer), onAnswer }],
    },
    ...reviewFrame(review, true, language),
  };
  return (
    <>
      {message && <ShownMessage message={message} />}
      <FittedDocument document={document} />
    </>
  );
}
