import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { kubectl, strikeAll } from '../../kit/gestures/actions.ts';
import type { LargeClusterViewStore } from './view.ts';

/** Actions for the selected nodes, as an alternative to dragging them. */
export function PickedBar({ view }: { readonly view: LargeClusterViewStore }) {
  const { t } = useTexts('stage');
  const picked = useStore(view, (state) => state.picked);
  const drawing = useStore(view, (state) => state.frame !== null);
  if (picked.size === 0) return null;
  const names = [...picked];
  const letGo = (): void => view.setState({ picked: new Set() });
  return (
    <section className="card card--floating fleet-picked" aria-label={t('fleet.picked', { count: names.length })}>
      <b>{t('fleet.picked', { count: names.length })}</b>
      {!drawing && (
        <>
          <Button onClick={() => (strikeAll('power-off', names), letGo())}>
            <Icon name="power" size={14} />
            {t('powerOff')}
          </Button>
          <Button onClick={() => (kubectl(`kubectl cordon ${names.join(' ')}`), letGo())}>{t('menu.cordon')}</Button>
          <Button look="quiet" onClick={letGo}>
            {t('fleet.clear')}
          </Button>
        </>
      )}
    </section>
  );
}
