import { useContext, useRef, type CSSProperties } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import type { ListedWorkload } from '../desired-state/workloads.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { MoreWorkloads } from '../MoreWorkloads.tsx';
import { textWidth } from '../../kit/look/text-width.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { NamesContext } from '../useNames.ts';
import { useStageSize } from '../../kit/look/useStageSize.ts';
import { ColorsContext, workloadStyle } from '../../kit/look/workload-colors.ts';
import { isNameless, SharedGridContext } from './shared-grid.ts';
import './workload-legend.css';

/** The widths of a color sample, of the gap after a name, and of the count of the others, in pixels. */
const [SAMPLE, GAP, MORE] = [14, 8, 60];
/** The widths that names are shortened to, until all fit. */
const NAME_WIDTHS = [260, 140, 84];

const podsOf = ({ sets }: ListedWorkload): string[] => sets.flatMap(({ pods }) => pods.map(({ version }) => version));
const versionsOf = (workload: ListedWorkload): string[] => [...new Set(podsOf(workload))];

interface LegendProps {
  readonly style: CSSProperties;
  /** How much larger than usual its text is. */
  readonly zoom?: number;
}

/** Says which color is which workload, while pods are too small to say so themselves. */
export function WorkloadLegend(props: LegendProps) {
  return isNameless(useContext(SharedGridContext)) ? <Legend {...props} /> : null;
}

function Legend({ style, zoom = 1 }: LegendProps) {
  const { t } = useTexts('stage');
  const { labelOf } = useContext(NamesContext);
  const element = useRef<HTMLDivElement>(null);
  const room = (useStageSize(element)?.width ?? Infinity) / zoom - textWidth(t('podColors')) - GAP;
  const all = useWorkloads().filter((workload) => podsOf(workload).length > 0);
  const widthOf = (list: readonly ListedWorkload[], most: number): number =>
    list.reduce((sum, one) => sum + versionsOf(one).length * SAMPLE + textWidth(labelOf(one.label, most)) + GAP, 0);
  const fitting = NAME_WIDTHS.find((most) => widthOf(all, most) <= room);
  const nameWidth = fitting ?? NAME_WIDTHS.at(-1)!;
  const largest = all.toSorted((a, b) => podsOf(b).length - podsOf(a).length);
  const count = fitting
    ? all.length
    : largest.findIndex((_, at) => widthOf(largest.slice(0, at + 1), nameWidth) > room - MORE);
  return (
    <div
      ref={element}
      className="workload-legend"
      style={{ ...style, fontSize: `${zoom}em` }}
      role="group"
      aria-label={t('podColors')}
    >
      {t('podColors')}
      {all
        .filter((one) => largest.indexOf(one) < count)
        .map((workload) => (
          <Entry key={workload.key} workload={workload} label={labelOf(workload.label, nameWidth)} />
        ))}
      {count < all.length && <MoreWorkloads count={all.length - count} />}
    </div>
  );
}

function Entry({ workload, label }: { readonly workload: ListedWorkload; readonly label: string }) {
  const colors = useContext(ColorsContext);
  const { key, kind, namespace, name } = workload;
  return (
    <span title={`${kind} ${namespace}/${name}`} {...useHover(key)} {...targetAttribute({ kind: 'object', key })}>
      {versionsOf(workload).map((version) => (
        <i key={version} className="swatch" style={workloadStyle(colors.get(version))} />
      ))}
      {label}
    </span>
  );
}
