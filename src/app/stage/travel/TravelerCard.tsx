import { PresenceContext, useIsPresent, usePresence } from 'framer-motion';
import { Box, Trash2 } from 'lucide-react';
import { useContext, useEffectEvent, useLayoutEffect, useRef, type CSSProperties, type RefObject } from 'react';
import { nameIn } from '../../../read-cluster/objects.ts';
import { isStill, useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { colorFor, cssHue } from '../../kit/look/workload-colors.ts';
import { play } from '../motion.ts';
import type { Face } from './face.ts';
import type { Traveler } from '../../kit/steps/travelers.ts';

/** Animates the card's entrance and exit, and then lets `AnimatePresence` remove it. */
function usePresenceMotion(isUnderWay: boolean): RefObject<HTMLDivElement | null> {
  const card = useRef<HTMLDivElement>(null);
  const [isPresent, remove] = usePresence();
  const presence = useContext(PresenceContext);
  const enters = useRef(isUnderWay && presence !== null && presence.initial !== false);
  const onExited = useEffectEvent(() => remove?.());
  useLayoutEffect(() => void (enters.current && !isStill() && play(card.current!, 'setOut')), []);
  useLayoutEffect(() => {
    if (isPresent) return undefined;
    const exit = isStill() ? undefined : play(card.current!, 'arrive', 'forwards');
    // If the traveler returns, the exit is canceled and its promise rejects.
    Promise.resolve(exit?.finished).then(
      () => onExited(),
      () => undefined,
    );
    return () => exit?.cancel();
  }, [isPresent]);
  return card;
}

/** The thing that travels, centered on its parent. */
export function TravelerCard({ traveler, face }: { readonly traveler: Traveler; readonly face: Face }) {
  const { world } = useAppStore();
  const { trip, phase, count, isLead } = traveler;
  const { shape, title, suffix, note, isSmall, version, width, height } = face;
  const isUnderWay = useIsPresent() && phase !== 'stopped';
  const Icon = shape === 'deletion' ? Trash2 : shape === 'outline' ? Box : undefined;
  const color = { '--workload': version ? cssHue(colorFor(world, version)) : 'var(--ink-soft)' } as CSSProperties;
  return (
    <div
      ref={usePresenceMotion(isUnderWay)}
      className={classNames(
        `traveler traveler--${shape} traveler--${phase}`,
        isSmall && 'traveler--small',
        !isLead && 'traveler--minor',
        count > 1 && 'traveler--group',
      )}
      data-traveler={isUnderWay ? (phase === 'unnamed' ? title : nameIn(trip.key)) : undefined}
      style={{ width, height, left: -width / 2, top: -height / 2, ...color }}
    >
      {title && (
        <span className="traveler__title">
          {Icon && <Icon size={isSmall ? 12 : 15} />}
          <b>{title}</b>
          {suffix && <span className="traveler__suffix">{suffix}</span>}
        </span>
      )}
      {note && <span className="traveler__note">{note}</span>}
    </div>
  );
}
