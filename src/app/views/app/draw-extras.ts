import { Ban, Database, File, FileLock, Gauge, Shield, type LucideIcon } from 'lucide-react';
import type { Paint, Rect } from '../drawing/model.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Context, Painter } from './context.ts';
import { describeDisk } from './draw-pods.ts';
import type { Extra, Row } from './model.ts';
import { CHIP } from './plan.ts';

/** An icon with a label. */
interface Chip {
  readonly key: string;
  readonly name: string;
  readonly description: string;
  readonly icon: LucideIcon;
  readonly label: string;
  /** Replaces a label that doesn't fit. */
  readonly short?: string;
  readonly paint: Paint;
}

function chipOf({ t }: Painter, { key, kind, name, isMissing, spare, bounds }: Extra, prefix: string): Chip {
  const chip = { key, name: `${kind} ${name}`, paint: 'ink-soft' } as const;
  if (kind === 'HorizontalPodAutoscaler')
    return { ...chip, icon: Gauge, label: `HPA ${bounds}`, description: t('autoscaler', { bounds }) };
  if (kind === 'PodDisruptionBudget') {
    const description = `${bounds}. ${t('budget.allows', { count: spare })}`;
    const label = t('budget.spare', { spare });
    return {
      ...chip,
      icon: Shield,
      label,
      short: `PDB: ${spare}`,
      description,
      paint: spare === 0 ? 'wait' : 'ink-soft',
    };
  }
  const icon = kind === 'Secret' ? FileLock : File;
  const description = t(isMissing ? 'notFound' : 'openDocument');
  return { ...chip, icon, label: name.replace(prefix, ''), description, paint: isMissing ? 'bad' : 'ink-soft' };
}

/** What explains a workload's trouble comes first. */
export function chipsOf(context: Painter, { key, cause, disks, extras }: Row, prefix: string): Chip[] {
  const { t } = context;
  const disk = disks.find(({ isStranded }) => isStranded);
  const chips = extras.map((extra) => chipOf(context, extra, prefix));
  if (disk) {
    const [label, description] = [t('disk.in', { zone: disk.zone }), describeDisk(context, disk)];
    return [{ key: disk.key, name: label, label, description, icon: Database, paint: 'bad' }, ...chips];
  }
  if (!cause) return chips;
  const [label, description] = [t(`cause.${cause}`), t(`causeInFull.${cause}`)];
  return [{ key, name: label, label, short: t(`causeShort.${cause}`), description, icon: Ban, paint: 'bad' }, ...chips];
}

/** Gives each chip a line while there are enough. Of those that share a line, only the first has a label. */
export function drawChips({ sheet }: Context, chips: readonly Chip[], box: Rect): void {
  const lines = Math.max(1, Math.min(chips.length, Math.floor(box.height / CHIP)));
  const top = box.y + (box.height - lines * CHIP) / 2;
  const draw = (chip: Chip, x: number, y: number, most: number): number => {
    const { name, description, key, icon, short, paint } = chip;
    const font = { size: 12, bold: paint !== 'ink-soft', paint } as const;
    const label = short && CHIP + sheet.widthOf(chip.label, font) > most ? short : chip.label;
    const width = most < 56 ? CHIP : Math.min(most, CHIP + sheet.widthOf(label, font) + 4);
    sheet.thing({ x, y, width, height: CHIP, name, description, target: objectTarget(key) }, () => {
      sheet.icon(icon, { x: x + 1, y: y + 2 }, 16, paint);
      if (width > CHIP) sheet.text(label, { x: x + CHIP, y: y + 2, maxWidth: width - CHIP, ...font });
    });
    return width;
  };
  const perLine = Math.max(1, Math.floor(box.width / CHIP));
  const rest = [...chips];
  for (let line = 0; line < lines; line++) {
    const mustTake = Math.min(perLine, rest.length - perLine * (lines - line - 1));
    const own = rest.splice(0, rest[0]?.paint === 'bad' && line === 0 ? 1 : Math.max(1, mustTake));
    const first = box.width - (own.length - 1) * CHIP;
    own.reduce((x, chip, at) => x + draw(chip, x, top + line * CHIP, at === 0 ? first : CHIP), box.x);
  }
  sheet.omit('details', rest.length);
}
