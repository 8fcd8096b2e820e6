import { isViewName } from '../../../protocol/views.ts';
import type { Settings } from '../../state/index.ts';
import type { StageViewState } from '../../state/stage-view.ts';

type LinkOptions = Partial<Pick<Settings, 'language' | 'theme'>>;

/** Parses the language and theme from a link, such as `?lang=ko&theme=dark`. Unknown values are ignored. */
export function linkOptionsIn(search: string): LinkOptions {
  const wanted = new URLSearchParams(search);
  const [language, theme] = [wanted.get('lang'), wanted.get('theme')];
  return {
    ...(language === 'ko' || language === 'en' ? { language } : {}),
    ...(theme === 'dark' || theme === 'light' ? { theme } : {}),
  };
}

/** Parses the view from a link, such as `?view=history&subject=deployment/shop`. Undefined for an unknown view. */
export function viewIn(search: string): StageViewState | undefined {
  const wanted = new URLSearchParams(search);
  const name = wanted.get('view');
  return isViewName(name) ? { name, subject: wanted.get('subject') ?? undefined } : undefined;
}

/** Removes the link options that the user has since overridden from the query string. */
export function withoutLinkOptions(search: string, { language, theme }: Required<LinkOptions>): string {
  const wishes = linkOptionsIn(search);
  const rest = new URLSearchParams(search);
  if (wishes.language !== undefined && wishes.language !== language) rest.delete('lang');
  if (wishes.theme !== undefined && wishes.theme !== theme) rest.delete('theme');
  return rest.size === new URLSearchParams(search).size ? search : rest.size === 0 ? '' : `?${rest.toString()}`;
}
