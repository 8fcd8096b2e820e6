import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { parseTime } from '../../../protocol/time.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import { leaseAge, type LeaseAge } from './lease-age.ts';

/** The ring and its number are updated together, once per virtual second. */
const STEP_US = 1_000_000;

/**
 * Shows the age of a node's Lease as a ring that is full when the grace period ends. It updates the DOM directly,
 * because it can change in every frame. The ring is a CSS background, because an SVG per node would cost as much as all
 * the pods.
 */
export function LeaseRing({ node }: { readonly node: string }) {
  const { t } = useTexts('stage');
  const { world, playback, topology } = useAppStore();
  const lease = useStore(world.cell('objects', `leases/kube-node-lease/${node}`));
  const ring = useRef<HTMLSpanElement>(null);
  const graceMs = useStore(topology, (cluster) => controllerTiming(world, cluster, 'nodeMonitorGracePeriodMs'));
  const renewedUs = parseTime(lease?.object['spec']?.renewTime);
  useEffect(() => {
    let drawn = Infinity;
    const draw = (): void => {
      const ageUs = viewUs(playback.getState()) - renewedUs;
      const seconds = Number.isNaN(ageUs) ? -1 : Math.max(0, Math.floor(ageUs / STEP_US));
      if (seconds === drawn || !ring.current) return;
      drawn = seconds;
      const age = leaseAge(ageUs, graceMs);
      paint(ring.current, age);
      ring.current.setAttribute('aria-label', labelOf(age, graceMs, t));
    };
    draw();
    return playback.subscribe(draw);
  }, [renewedUs, graceMs, t, playback]);
  return <span ref={ring} className="lease-ring" role="img" aria-label={t('lease.none')} />;
}

type Translate = ReturnType<typeof useTexts<'stage'>>['t'];

function paint(ring: HTMLElement, { state, share, seconds }: LeaseAge): void {
  if (ring.dataset['state'] !== state) ring.dataset['state'] = state;
  ring.style.setProperty('--age', `${share}turn`);
  const text = state === 'none' ? '–' : seconds > 99 ? '!' : String(seconds);
  // Reusing the text node avoids a style recalculation. With another length, the centered text would be a layout shift.
  if (ring.firstChild?.nodeValue?.length === text.length) ring.firstChild.nodeValue = text;
  else ring.replaceChildren(text);
}

function labelOf({ state, seconds }: LeaseAge, graceMs: number, t: Translate): string {
  if (state === 'late') return t('lease.missed', { seconds, grace: graceMs / 1_000 });
  return t(`lease.${state}`, { seconds });
}
