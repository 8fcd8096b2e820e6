import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../i18n/index.ts';
import { store, voidsStorm } from '../../../state/index.ts';
import { Button, Icon } from '../../../ui/index.ts';
import { isPowered, kubectl, strikeAll } from '../../../kit/gestures/actions.ts';
import { deletionLines, letGo, picked } from '../../../kit/gestures/picked.ts';
import { usePicking } from './usePicking.ts';
import './multi-select.css';

/** The selection rectangle, and the actions for several selected nodes and pods. */
export function MultiSelectBar() {
  const anchor = useRef<HTMLDivElement>(null);
  usePicking(anchor);
  const { keys, frame } = useStore(picked);
  useOutlines(keys);
  return (
    <div ref={anchor} className="many">
      {frame && (
        <div
          className="many__frame"
          style={{ left: frame.x, top: frame.y, width: frame.width, height: frame.height }}
        />
      )}
      {keys.length > 0 && frame === null && <Interactions keys={keys} />}
    </div>
  );
}

function Interactions({ keys }: { readonly keys: readonly string[] }) {
  const { t } = useTexts('stage');
  const canPowerOn = !useStore(store().playback, voidsStorm('restore'));
  // Ignore selected pods that have been deleted.
  const there = keys.filter((key) => store().world.object(key));
  const nodes = there.filter((key) => key.startsWith('nodes/')).map((key) => key.slice('nodes/'.length));
  const pods = there.filter((key) => key.startsWith('pods/'));
  const lit = store().world.isConcealed ? [] : nodes.filter(isPowered);
  const dark = nodes.filter((name) => !isPowered(name));
  const run = (act: () => void) => () => (act(), letGo());
  const label = [
    nodes.length > 0 && t('many.nodes', { count: nodes.length }),
    pods.length > 0 && t('many.pods', { count: pods.length }),
  ]
    .filter(Boolean)
    .join(', ');
  return (
    <section className="card card--floating many__hands" aria-label={t('many.chosen')}>
      <b role="status">{label}</b>
      {lit.length > 0 && (
        <Button onClick={run(() => strikeAll('power-off', lit))}>
          <Icon name="power" size={14} />
          {t('powerOff')}
        </Button>
      )}
      {dark.length > 0 && canPowerOn && (
        <Button onClick={run(() => strikeAll('power-on', dark))}>
          <Icon name="power" size={14} />
          {t('powerOn')}
        </Button>
      )}
      {nodes.length > 0 && (
        <Button onClick={run(() => kubectl(`kubectl cordon ${nodes.join(' ')}`))}>{t('menu.cordon')}</Button>
      )}
      {pods.length > 0 && (
        <Button look="danger" onClick={run(() => deletionLines(pods).forEach(kubectl))}>
          {t('menu.delete')}
        </Button>
      )}
      <Button look="quiet" onClick={letGo}>
        {t('fleet.clear')}
      </Button>
    </section>
  );
}

/** Outlines the selection with a style sheet, so that cards don't have to subscribe to it. */
function useOutlines(keys: readonly string[]): void {
  useEffect(() => {
    if (keys.length === 0) return undefined;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
      `${keys.map((key) => `.stage [data-target="object ${CSS.escape(key)}"]`).join(',')} { outline: 3px solid var(--accent); outline-offset: 2px; border-radius: var(--radius-large); }`,
    );
    document.adoptedStyleSheets.push(sheet);
    return () => void (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet));
  }, [keys]);
}
