import { useCallback } from 'react';
import type { Bookmark } from '../../../protocol/index.ts';
import { translate, useLanguage, whyText } from '../../i18n/index.ts';
import { describeFault } from '../../kit/faults/index.ts';
import { describeStandIn } from '../../kit/stand-ins/describe.ts';

/** The text of a bookmark: the fault, the command, or the reason that a component gave. */
export function useBookmarkText(): (bookmark: Bookmark) => string {
  const language = useLanguage();
  return useCallback(
    ({ key, about, params, actor = '' }) => {
      const what = String(params['what'] ?? '');
      if (key === 'fault') return describeFault(what, about);
      if (key === 'command' && what === 'import') return translate('status', language)('imported');
      if (key === 'command') return describeStandIn(what, about, language) ?? `${what} ${about}`.trim();
      return whyText(language, key, params, { about, actor });
    },
    [language],
  );
}

export const isOwn = (key: string): boolean => key === 'fault' || key === 'command';
