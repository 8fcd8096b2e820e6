import { useTexts } from '../i18n/index.ts';
import { lazyAction } from '../ui/lazy.tsx';

const openFirstScreen = lazyAction(() => import('./first-screen.ts').then((module) => module.openFirstScreen), {
  skipsText: true,
});

/** The product's name, which leads to the first screen. Without room for it, it's only the page's heading. */
export function Logo({ className, hasRoom = true }: { readonly className: string; readonly hasRoom?: boolean }) {
  const { t } = useTexts('shell');
  if (!hasRoom) return <h1 className="visually-hidden">{t('brand')}</h1>;
  return (
    <h1 className={className}>
      <button type="button" className="logo" title={t('home')} onClick={() => void openFirstScreen()}>
        {t('brand')}
      </button>
    </h1>
  );
}
