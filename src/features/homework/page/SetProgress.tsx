import { useMemo } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { textIn } from '../../lesson/page/index.ts';
import { isFinished, sumOf } from '../logic/score.ts';
import { type Assigned, titleOf } from './assigned.ts';
import { workKey } from './assigned-work.ts';
import { Frame } from './Frame.tsx';
import { Send, scoreText } from './HandIn.tsx';
import { openHomework } from './open.ts';
import { handInSetOf, type Standing, standingsIn } from './set-work.ts';
import { offerAgain } from './Start.tsx';
import { startHomework } from './work.ts';

interface SetProps {
  readonly assigned: Assigned;
  readonly name: string;
}

const totalText = (standings: readonly Standing[]): string =>
  scoreText({
    tasks: sumOf(standings.map(({ score }) => score.tasks)),
    answers: sumOf(standings.map(({ score }) => score.answers)),
  });

/** A student's lessons in a set, with what they have done in each, and the way to the next one. */
export function SetProgress({ assigned, name }: SetProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const standings = useMemo(() => standingsIn(assigned, name), [assigned, name]);
  const current = standings.findIndex(
    ({ lesson }) => workKey(lesson, name, assigned) === store().activity.current.lesson,
  );
  const unfinished = [...standings.slice(Math.max(0, current)), ...standings].filter(({ score }) => !isFinished(score));
  // Someone who comes back continues a lesson that they have begun.
  const next = unfinished.find(({ homework }) => current < 0 && homework) ?? unfinished[0];
  const open = ({ lesson, files }: Standing): void => {
    navigate({ dialog: null });
    startHomework(lesson, files, name, assigned);
  };
  const title = titleOf(assigned, language);
  return (
    <Frame title={t('start.titled', { title })} onClose={() => current < 0 && offerAgain(assigned)}>
      <p>
        <b>
          <bdi>{name}</bdi>: {totalText(standings)}
        </b>
      </p>
      <ol className="homework__lessons">
        {standings.map((standing, at) => (
          <li key={standing.lesson.id} aria-current={at === current}>
            <button type="button" className="link" onClick={() => open(standing)}>
              {textIn(standing.lesson, language).title}
            </button>
            {standing.homework && (
              <small>
                {[
                  isFinished(standing.score)
                    ? t('set.finished')
                    : t('work.atStep', { step: standing.homework.work.visits.length }),
                  scoreText(standing.score),
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </small>
            )}
          </li>
        ))}
      </ol>
      <p className="homework__note">{t('set.counts')}</p>
      <div className="homework__row">
        {next && (
          <Button look="primary" autoFocus onClick={() => open(next)}>
            {t(next.homework || standings[current] === next ? 'set.continue' : 'set.start', {
              number: standings.indexOf(next) + 1,
            })}
          </Button>
        )}
        <Button look={next ? 'plain' : 'primary'} onClick={() => openHomework({ view: 'setHandIn', assigned, name })}>
          {t('handIn.title')}
        </Button>
      </div>
    </Frame>
  );
}

/** Gives the student their work on all the lessons of a set as one file or link. */
export function SetHandIn({ assigned, name }: SetProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const standings = useMemo(() => standingsIn(assigned, name), [assigned, name]);
  const handIn = useMemo(() => handInSetOf(assigned, standings), [assigned, standings]);
  const left = standings.filter(({ score }) => !isFinished(score)).length;
  return (
    <Frame title={t('handIn.title')}>
      <p>
        <b>
          <bdi>{name}</bdi>: {totalText(standings)}
        </b>
      </p>
      <p>
        {left > 0 && `${t('set.left', { count: left })} ${t('set.elsewhere')} `}
        <button type="button" className="link" onClick={() => openHomework({ view: 'set', assigned, name })}>
          {t('set.show')}
        </button>
      </p>
      {handIn.handIns.length > 0 ? (
        <Send handIn={handIn} title={titleOf(assigned, language)} name={name} />
      ) : (
        <p>{t('set.empty')}</p>
      )}
    </Frame>
  );
}
