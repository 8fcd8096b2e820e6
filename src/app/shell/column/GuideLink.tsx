import { useState } from 'react';
import { useStore } from 'zustand';
import { guideHeadline } from '../../guide/document/headline.ts';
import { useTexts } from '../../i18n/index.ts';
import { hasLesson, useCurrentActivity } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { focusGuide } from './panes.ts';

/** Takes the guide's place while it's hidden. Once the guide has something new to say, this shows its headline. */
export function GuideLink({ isCollapsed = false }: { readonly isCollapsed?: boolean }) {
  const { t } = useTexts('shell');
  const inLesson = hasLesson(useCurrentActivity());
  const { stepId, title } = useStore(guideHeadline);
  const [seenId, setSeenId] = useState(stepId);
  if (seenId === '' && stepId !== '') setSeenId(stepId);
  const news = stepId === seenId || title === '' ? undefined : title;
  const label = t(inLesson ? 'backToLesson' : isCollapsed ? 'showGuide' : 'backToGuide');
  return (
    <Button
      look="quiet"
      className={news ? 'guide-link guide-link--news' : 'guide-link'}
      aria-label={label}
      aria-description={news}
      onClick={focusGuide}
    >
      <Icon name={isCollapsed ? 'chevronUp' : 'chevronLeft'} />
      <span className="guide-link__words">
        <span>{label}</span>
        {news && <b data-text={news} />}
      </span>
    </Button>
  );
}
