import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useBareStep } from '../../kit/components/use-bare-step.ts';
import { isPast, store } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { PlayButton } from '../PlayButton.tsx';

const tries = [
  ['tryGet', 'kubectl get nodes'],
  ['tryApply', 'kubectl apply -f examples/deployment.yaml'],
  ['tryWatch', 'kubectl get pods -w'],
] as const;

/** Prompts the user to press Enter, with a button for devices that have no Enter key. */
export function PressEnter({ onEnter }: { readonly onEnter: () => void }) {
  const { t } = useTexts('terminal');
  return (
    <div className="terminal__hint terminal__hint--enter" role="status">
      <span>{t('pressEnter')}</span>
      <Button look="primary" onClick={onEnter}>
        {t('run')}
      </Button>
    </div>
  );
}

/** Says that the terminal shows the past, or that its command waits for the clock. */
export function ClockHint({ busy }: { readonly busy: boolean }) {
  const { t } = useTexts('terminal');
  const paused = useStore(store().playback, (state) => state.clock.paused && state.progress === null && state.ready);
  const past = useStore(store().playback, isPast);
  const isStep = useStore(store().highlight, ({ moment }) => moment !== undefined);
  if (past)
    return (
      <p className="terminal__hint terminal__hint--past">{t(store().isInClass || isStep ? 'pastReturns' : 'past')}</p>
    );
  if (!busy || !paused) return null;
  return (
    <div className="terminal__hint terminal__hint--paused" role="status">
      <span>{t('paused')}</span>
      <PlayButton label={t('play')} />
    </div>
  );
}

/** During a lesson, suggestions would distract from its instructions or give away its goal. */
function useSuggests(): boolean {
  const learns = useStore(store().lesson, ({ id }) => id !== '');
  return !useStore(store().playback, isPast) && !learns;
}

/** The next command that turns bare machines into a cluster. */
export function NextBareStep() {
  const { t } = useTexts('terminal');
  const bare = useBareStep();
  if (!useSuggests() || !bare) return null;
  return (
    <div className="terminal__hint">
      <span>{t('next')}</span>
      <div className="terminal__tries">
        <Button title={t('next')} onClick={() => store().offerLine(bare.line, true)}>
          <code>{bare.line}</code>
        </Button>
        {bare.several !== undefined && (
          <Button title={bare.several} onClick={() => store().offerLine(bare.several, true)}>
            {t(`highlyAvailable.${bare.step === 'init' ? 'init' : 'join'}`)}
          </Button>
        )}
      </div>
    </div>
  );
}

/** First commands to try, for the empty part of a new terminal. */
export function Welcome() {
  const { t } = useTexts('terminal');
  const bare = useBareStep();
  if (!useSuggests() || bare) return null;
  // The example would use up the quota of a shop in the class activity.
  const hasShop = store().isInClass && 'shops' in store().options.feed!.getState().class!;
  return (
    <div className="terminal__hint terminal__hint--welcome">
      <span>{t('welcome')}</span>
      <div className="terminal__tries">
        {tries
          .filter(([key]) => !hasShop || key !== 'tryApply')
          .map(([key, line]) => (
            <Button key={key} title={t(key)} onClick={() => store().offerLine(line, true)}>
              <code>{line}</code>
            </Button>
          ))}
      </div>
    </div>
  );
}
