import { useReactFlow } from '@xyflow/react';
import { useIsPresent, useMotionValue } from 'framer-motion';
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
 * Feeds the traveler's position at the time being viewed into motion values, without rendering. Attach `ref` to an
 * element on the stage, from which the pods' places are measured.
 */
export function usePose({ trip, delivery }: Traveler, lane: Lane) {
  const store = useAppStore();
  const { screenToFlowPosition } = useReactFlow();
  const ref = useRef<SVGSVGElement>(null);
  const [x, y, trail, ahead] = [useMotionValue(0), useMotionValue(0), useMotionValue(''), useMotionValue('')];
  const places = useRef<Pick<Journey, 'origin' | 'target'>>({ origin: undefined, target: undefined });
  const isPresent = useIsPresent();
  useLayoutEffect(() => {
    if (!isPresent) return undefined;
    const find = (target: string): Point | undefined => {
      const element = ref.current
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
      x.set(pose.at.x);
      y.set(pose.at.y);
      trail.set(pathOf(pose.trail));
      ahead.set(pathOf(pose.ahead));
    };
    update();
    // In a step's moment the time stands still, while the pods may yet settle into their places.
    const timer = setInterval(() => store.stepView.moment && update(), SETTLE_MS);
    const stop = store.playback.subscribe(update);
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [store, trip, delivery, lane, isPresent, screenToFlowPosition, x, y, trail, ahead]);
  return { ref, x, y, trail, ahead };
}
