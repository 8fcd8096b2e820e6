import { m, useIsPresent } from 'framer-motion';
import { Box, Trash2 } from 'lucide-react';
import type { CSSProperties } from 'react';
import { nameIn } from '../../../read-cluster/objects.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { colorFor, cssHue } from '../../kit/look/workload-colors.ts';
import type { Face } from './face.ts';
import type { Traveler } from '../../kit/steps/travelers.ts';

const ENTER = { type: 'spring', visualDuration: 0.2, bounce: 0.35 } as const;
const EXIT = { type: 'spring', visualDuration: 0.12, bounce: 0 } as const;

/** The thing that travels, centered on its parent. */
export function TravelerCard({ traveler, face }: { readonly traveler: Traveler; readonly face: Face }) {
  const { world, playback } = useAppStore();
  const { trip, phase, count, isLead } = traveler;
  const { shape, title, suffix, note, isSmall, version, width, height } = face;
  const isUnderWay = useIsPresent() && phase !== 'stopped';
  const Icon = shape === 'deletion' ? Trash2 : shape === 'outline' ? Box : undefined;
  const color = { '--workload': version ? cssHue(colorFor(world, version)) : 'var(--ink-soft)' } as CSSProperties;
  return (
    <m.div
      className={classNames(
        `traveler traveler--${shape} traveler--${phase}`,
        isSmall && 'traveler--small',
        !isLead && 'traveler--minor',
        count > 1 && 'traveler--group',
      )}
      data-traveler={isUnderWay ? (phase === 'unnamed' ? title : nameIn(trip.key)) : undefined}
      style={{ width, height, left: -width / 2, top: -height / 2, ...color }}
      initial={isUnderWay && !playback.getState().scrubbing && { scale: 0.5, opacity: 0.4 }}
      animate={{ scale: 1, opacity: 1, transition: ENTER }}
      exit={{ scale: 0.8, opacity: 0, transition: EXIT }}
    >
      {title && (
        <span className="traveler__title">
          {Icon && <Icon size={isSmall ? 12 : 15} />}
          <b>{title}</b>
          {suffix && <span className="traveler__suffix">{suffix}</span>}
        </span>
      )}
      {note && <span className="traveler__note">{note}</span>}
    </m.div>
  );
}
