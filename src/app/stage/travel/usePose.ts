import { useReactFlow } from '@xyflow/react';
import { useIsPresent } from 'framer-motion';
import { useLayoutEffect, useRef } from 'react';
import { carriesPod, legAt } from '../../../protocol/index.ts';
import { useAppStore } from '../../state/index.ts';
import { pathOf } from '../components/WiresNode.tsx';
import type { Point } from '../../kit/look/geometry.ts';
import type { Lane } from './paths.ts';
import { poseAt, type Journey } from './pose.ts';
import { travelUs, type Traveler } from '../../kit/steps/travelers.ts';

const SETTLE_MS = 100;

/**
 * Draws the traveler's position at the time being viewed, without rendering. It moves `place`, and shapes the paths in
 * `ways`. Which paths there are depends on `phase` and `isLead`.
 */
export function usePose({ trip, delivery, phase, isLead }: Traveler, lane: Lane) {
  const store = useAppStore();
  const { screenToFlowPosition } = useReactFlow();
  const ways = useRef<SVGSVGElement>(null);
  const place = useRef<HTMLDivElement>(null);
  const places = useRef<Pick<Journey, 'origin' | 'target'>>({ origin: undefined, target: undefined });
  const isPresent = useIsPresent();
  useLayoutEffect(() => {
    if (!isPresent) return undefined;
    const find = (target: string): Point | undefined => {
      const element = ways.current
        ?.closest('.react-flow')
        ?.querySelector(`:is(.pod, .daemon)[data-target=${JSON.stringify(target)}]`);
      const box = element?.getBoundingClientRect();
      return box && box.width > 0
        ? screenToFlowPosition({ x: box.x + box.width / 2, y: box.y + box.height / 2 })
        : undefined;
    };
    const update = (): void => {
      const us = travelUs(store);
      const [leg, { from }] = [legAt(trip, us), trip.legs[0]!];
      const isBinding = trip.cargo.type === 'binding';
      if (leg === 0 && (isBinding || from.endsWith('/kubelet')))
        places.current = { ...places.current, origin: find(isBinding ? `object ${trip.key}` : `actor ${from}`) };
      const isAtPod = carriesPod(trip) && !delivery?.to.endsWith('/kube-controller-manager');
      if (delivery && (isAtPod || delivery.to.endsWith('/kube-proxy')))
        places.current = { ...places.current, target: find(isAtPod ? `object ${trip.key}` : `actor ${delivery.to}`) };
      const pose = poseAt({ trip, delivery, lane, ...places.current }, us);
      place.current?.style.setProperty('transform', `translate(${pose.at.x}px, ${pose.at.y}px)`);
      for (const part of ['trail', 'ahead'] as const)
        ways.current?.querySelector(`.travelers__${part}`)?.setAttribute('d', pathOf(pose[part]));
    };
    update();
    // In a step's moment the time stands still, while the pods may yet settle into their places.
    const timer = setInterval(() => store.stepView.moment && update(), SETTLE_MS);
    const stop = store.playback.subscribe(update);
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [store, trip, delivery, phase, isLead, lane, isPresent, screenToFlowPosition]);
  return { ways, place };
}
