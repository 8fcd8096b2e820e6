import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';
import { Button } from '../ui/index.ts';

export function LanguageButton() {
  const { t } = useTexts('shell');
  const language = useStore(store().settings, (settings) => settings.language);
  const change = (): void =>
    store()
      .settings.getState()
      .change({ language: language === 'ko' ? 'en' : 'ko' });
  return (
    <Button
      look="quiet"
      className="top-bar__language"
      aria-label={t('language')}
      title={t('language')}
      onClick={change}
    >
      <span lang={language === 'ko' ? 'en' : 'ko'} data-text={t('languageOther')} />
    </Button>
  );
}
