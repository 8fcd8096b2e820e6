import { useReactFlowStoreApi } from '@xyflow/react';
import { useContext, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { placeOf, Routes } from '../layout/route.ts';
import { messageColours } from '../../kit/components/message-symbols.tsx';
import { everyFrame } from '../../ui/frames.ts';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { useIsStill, useShowsAllMessages } from '../travel/useDrawn.ts';
import { useHidden } from '../useHidden.ts';
import { useTheme } from '../useTheme.ts';
import { MarkerPicker, type Caught } from './MarkerPicker.ts';
import { CanvasHost } from './canvas-host.ts';
import { placeLabel } from './place-label.ts';
import type { Palette } from './sketch.ts';
import { MarkerPainter } from './MarkerPainter.ts';
import './messages.css';
import { lazy } from '../../ui/lazy.tsx';

const MessageLegend = lazy(() => import('./MessageLegend.tsx').then((module) => module.MessageLegend), {
  skipsText: true,
});
const MessageCard = lazy(() => import('./MessageCard.tsx').then((module) => module.MessageCard));

/** Draws all messages on one canvas over the graph, and handles input on them. `watching` makes them read-only. */
export function MessageLayer({ routes, watching = false }: { readonly routes: Routes; readonly watching?: boolean }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const label = useRef<HTMLDivElement>(null);
  const painter = useRef<MarkerPainter | null>(null);
  const palette = useRef<Palette | null>(null);
  const [catcher, setCatcher] = useState<MarkerPicker | null>(null);
  const [caught, setCaught] = useState<Caught | null>(null);
  const flow = useReactFlowStoreApi().viewportStore;
  const store = useAppStore();
  // On the API server's bar, the label of a message to or within a node would name the wrong sender.
  const isAtNode = useStore(store.storyPlayer.state, ({ scene }) =>
    routes.layout.nodes.has(placeOf(scene?.message.to ?? '').machine),
  );
  const hasVerdicts = useContext(VerdictsContext) !== undefined && !routes.layout.hasRows && !isAtNode;
  const isHidden = useHidden();
  const theme = useTheme();
  const showsAll = useShowsAllMessages();

  useEffect(() => {
    const element = canvas.current!;
    const own = new MarkerPainter(routes, store);
    const canvasHost = new CanvasHost(element);
    const hand = new MarkerPicker(element.parentElement!, store, own, () => flow.getState().transform, setCaught);
    painter.current = own;
    setCatcher(hand);
    const stopTaking = store.messages.subscribe((messages, rates) =>
      own.take(messages, rates, store.playback.getState().nowUs, performance.now()),
    );
    const stopCatching = hand.listen(watching);
    const stopDrawing = everyFrame((nowMs) => {
      const { transform, width, height } = flow.getState();
      const [x, y, zoom] = transform;
      const ratio = devicePixelRatio;
      const colours = (palette.current ??= readPalette(element));
      const picture = {
        width: Math.round(width * ratio),
        height: Math.round(height * ratio),
        view: { x: x * ratio, y: y * ratio, zoom: zoom * ratio },
        palette: colours,
        marks: own.draw({ x, y, zoom }, colours, nowMs),
      };
      placeLabel(label.current!, own.caught ? undefined : own.labeled, { x, y, zoom }, width, own.layout);
      canvasHost.show(picture, isCrowded(store.world) && !own.caught);
    });
    return () => {
      stopDrawing();
      canvasHost.close();
      stopTaking();
      stopCatching();
      painter.current = null;
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- new routes are handed over below; the painter stays
  }, [flow, store, watching]);

  useEffect(() => painter.current?.useRoutes(new Routes(routes.layout, isHidden)), [routes, isHidden]);
  useEffect(() => void (palette.current = null), [theme]);
  usePainterSettings(painter);

  return (
    <>
      <canvas ref={canvas} className="tokens" aria-hidden="true" />
      <div
        ref={label}
        className={`tag tone--accent message-label ${hasVerdicts ? 'message-label--on-bar' : ''}`}
        data-at-node={isAtNode || undefined}
        aria-hidden="true"
      />
      {showsAll && !watching && !routes.layout.grid && <MessageLegend onCatch={() => catcher?.next()} />}
      {caught && <MessageCard caught={caught} catcher={watching ? null : catcher} />}
    </>
  );
}

/** Passes the user's settings on to the painter. */
function usePainterSettings(painter: { readonly current: MarkerPainter | null }): void {
  const hidden = useStore(useAppStore().settings, ({ hiddenMessages }) => hiddenMessages);
  const [still, detailed] = [useIsStill(), useShowsAllMessages()];
  useEffect(() => {
    if (painter.current) Object.assign(painter.current, { still, detailed, hidden: new Set(hidden) });
  }, [painter, still, detailed, hidden]);
}

const readPalette = (element: Element): Palette => ({
  ...messageColours(element),
  paper: getComputedStyle(element).getPropertyValue('--card').trim(),
});
