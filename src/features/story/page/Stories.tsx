import { useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Icon, whenNear } from '../../../app/ui/index.ts';
import { readyStories } from './ready.ts';
import { startReadyStory } from './start-ready.ts';
import './stories.css';

/** The stories in the Learn panel. */
export function Stories({ onDone }: { readonly onDone: () => void }) {
  const { t } = useTexts('stories');
  return (
    <section id="learn-stories" tabIndex={-1} className="learn__section" aria-label={t('watch')}>
      <h2>{t('watch')}</h2>
      <ul>
        {readyStories.map((story) => (
          <li key={story.id}>
            <button
              type="button"
              className="rail__item rail__item--story"
              onClick={() => {
                startReadyStory(story);
                onDone();
              }}
              {...whenNear(() => store().prefetch(story.session))}
            >
              <Icon name="play" />
              <span className="rail__words">
                {t(`titles.${story.id}`)}
                <small>{t(`ready.${story.id}`)}</small>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
