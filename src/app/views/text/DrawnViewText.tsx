import { useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { ControlsContext } from '../drawing/Controls.tsx';
import { createMeasure } from '../drawing/measure.ts';
import { AsTextContext } from '../drawing/snapshot.ts';
import { drawnViews } from '../registry.ts';

/** A large stage, on which a view has little to summarize. */
const SIZE = { width: 1_400, height: 900 };

/** A drawn view's controls and its text equivalent. */
export function DrawnViewText({ name }: { readonly name: keyof typeof drawnViews }) {
  const { t } = useTexts('views');
  const [room] = useState(() => ({ ...SIZE, measure: createMeasure() }));
  const [controls, setControls] = useState<HTMLElement | null>(null);
  const View = drawnViews[name];
  return (
    <section aria-label={t(`figure.${name}`)}>
      <h3>{t(`figure.${name}`)}</h3>
      <div className="view-bar__controls stage-text__controls" ref={setControls} />
      <AsTextContext value>
        <ControlsContext value={controls}>
          <View room={room} />
        </ControlsContext>
      </AsTextContext>
    </section>
  );
}
