import { isViewName, viewNames } from '../../../protocol/teaching/views.ts';
import type { Settings, Store } from '../../state/index.ts';
import { withView } from '../../ui/page-address.ts';
import { replaceAddress } from '../history/address.ts';
import { SCRIPTED } from '../../state/index.ts';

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

/** Shows the view that the page's URL names, such as `?view=history&subject=deployment/shop`. */
export function showLinkedView(store: Store): void {
  const wanted = new URLSearchParams(location.search);
  const name = wanted.get('view');
  if (!name) return;
  if (!isViewName(name))
    return store.tell({ tone: 'error', key: 'link-unknown.view', params: { name, names: viewNames.join(', ') } });
  store.navigate({ view: name, subject: wanted.get('subject') || undefined }, SCRIPTED);
  // An embed starts over when it's reloaded.
  if (store.options.embedded) return;
  // After the view changes, a reload shouldn't return to the link's.
  const stop = store.view.subscribe(() => {
    stop();
    replaceAddress(withView(location.href, {}));
  });
}

/** Removes the link options that the user has since overridden from the query string. */
export function withoutLinkOptions(search: string, { language, theme }: Required<LinkOptions>): string {
  const wishes = linkOptionsIn(search);
  const rest = new URLSearchParams(search);
  if (wishes.language !== undefined && wishes.language !== language) rest.delete('lang');
  if (wishes.theme !== undefined && wishes.theme !== theme) rest.delete('theme');
  return rest.size === new URLSearchParams(search).size ? search : rest.size === 0 ? '' : `?${rest.toString()}`;
}
