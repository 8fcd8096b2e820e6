import { useTexts } from '../i18n/index.ts';
import { lazyAction } from '../ui/lazy.tsx';

const openFirstScreen = lazyAction(() => import('./first-screen.ts').then((module) => module.openFirstScreen), {
  skipsText: true,
});

/** The product's name, which leads to the first screen. */
export function Logo({ className }: { readonly className: string }) {
  const { t } = useTexts('shell');
  return (
    <h1 className={className}>
      <button type="button" className="logo" title={t('home')} onClick={() => void openFirstScreen()}>
        {t('brand')}
      </button>
    </h1>
  );
}
