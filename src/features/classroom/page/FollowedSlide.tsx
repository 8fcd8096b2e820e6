import { actionOf, type CodeBlock } from '../../lesson/logic/index.ts';
import { audienceSlide, type SlideQuestion } from '../../../protocol/slide-audience.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import type { Block } from '../../../app/guide/document/model.ts';
import { editManifest, performVisibly } from '../../lesson/page/index.ts';
import { slideContent } from '../../slides/page/blocks.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { showSharedForNow } from './state.ts';
import { useHiddenCountdowns } from '../../slides/page/useHiddenCountdowns.ts';
import { pollIdOf, pollsOf } from './polls.ts';
import { useClassView, useDeckView } from './use-server.ts';
import { answerOf, useResults, Vote } from './Vote.tsx';
import '../../slides/page/deck.css';
import './classroom.css';

/** A student's Run or Apply button acts in their own namespace. */
function press(block: CodeBlock): void {
  const action = actionOf(block);
  showSharedForNow();
  if (action === undefined) editManifest(block.text);
  else performVisibly(store(), action);
}

/** The slide that the teacher is presenting, with its poll. */
export function FollowedSlide() {
  const { t } = useTexts('classroom');
  const { t: tGuide } = useTexts('guide');
  const language = useLanguage();
  const view = useClassView();
  const { slides = [], at = -1, open = true, count = 0, current, cluster } = useDeckView() ?? {};
  useHiddenCountdowns(slides, at);
  const slide = audienceSlide(slides, at, open);
  const { asked, revealed } = pollsOf({ slides, at, open });
  const resultOf = (question: SlideQuestion | undefined): string | undefined =>
    view && question && revealed.some((one) => one.at === question.at) ? pollIdOf(question) : undefined;
  const [votes, revealedVotes] = [useResults(resultOf(slide?.question)), useResults(resultOf(slide?.revealed))];
  if (!slide) return null;
  const student = view?.role === 'student' ? view.student.id : undefined;
  // A student's commands run in the shared cluster, which lacks the objects of a slide's own. A cover hides which it is.
  const isAboutShared = cluster === undefined && (open || !slides[at]?.covered);
  const content = slideContent({ ...slide, images: current?.images }, language, {
    votes,
    revealedVotes,
    ...(student && isAboutShared && { run: press }),
  });
  const blocks = content.blocks.flatMap((block): Block[] => {
    if (block.kind !== 'question' || !view) return [block];
    if (!student) return asked ? [block, { kind: 'note', text: t('poll.joinFirst') }] : [block];
    const poll = pollIdOf(slide.question ?? slide.revealed!);
    if (!asked) return [{ ...block, answer: answerOf(poll, student) }];
    return [{ kind: 'figure', content: <Vote key={poll} poll={poll} student={student} choices={asked.choices} /> }];
  });
  const progress = { current: at + 1, total: count, label: tGuide('progress', { current: at + 1, total: count }) };
  const step = { id: String(at), title: content.title, blocks };
  return <DocumentView document={{ source: 'slides', label: t('slide'), eyebrow: t('slide'), progress, step }} />;
}
