import { useContext, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { countsOf } from '../../../read-cluster/workloads.ts';
import { useTexts } from '../../i18n/index.ts';
import { requirementsOf, selectorOf } from '../../../read-cluster/selectors.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { bottomOf, clamp, rightOf, splitColumns, styleOf } from '../../kit/look/geometry.ts';
import { ColorsContext, cssHue, versionOf } from '../../kit/look/workload-colors.ts';
import { useAppStore } from '../../state/index.ts';
import { useHidden } from '../useHidden.ts';
import { countedSince, selectedPods } from './facts.ts';
import { ObjectCard, PodLink, type LayerProps } from './parts.tsx';
import { shortKey } from './read-labels.ts';

/** In pixels. A card that is narrower than `WHOLE_KEYS` shortens the keys of its labels. */
const [WIDEST, WHOLE_KEYS] = [540, 420];

/** Each object's selector, with a line to every pod that it finds. A Service that is shown has its lines already. */
export function Selectors({ moment, area, objects, reach }: LayerProps) {
  const { t } = useTexts('objectLayers');
  const { world } = moment;
  const fromUs = useStore(useAppStore().highlight, (state) => state.explainsFromUs);
  const colors = useContext(ColorsContext);
  const isHidden = useHidden();
  const width = Math.min(area.width, WIDEST * objects.length);
  // A controller has a longer name than a Service, and usually one more label.
  const weights = objects.map(([, { resource }]) => (resource === 'services' ? 3 : 5));
  const rects = splitColumns({ ...area, x: area.x + (area.width - width) / 2, width }, weights, 6);
  return objects.map(([key, record], index) => {
    const [rect, pods, isService] = [rects[index]!, selectedPods(world, record), record.resource === 'services'];
    const [count, { desired }] = [pods.length, countsOf(record)];
    const color = isService ? 'var(--system)' : cssHue(pods[0] && colors.get(versionOf(pods[0])));
    const isAsDesired = isService ? count > 0 : count === desired;
    const counted = (fromUs === undefined ? undefined : countedSince(moment, record, fromUs)) ?? count;
    const lined = isService && objects.length > 1 && !isHidden(key) ? [] : pods.map(keyOf);
    return (
      <div key={key} style={{ '--subject': color } as CSSProperties}>
        <svg className="subject-lines" aria-hidden="true">
          {lined.map((pod) => {
            const to = reach(pod);
            const x = clamp(to?.line?.[0]?.x ?? 0, rect.x + 24, rightOf(rect) - 24);
            return to && <PodLink key={pod} from={{ x, y: bottomOf(rect) }} to={to} />;
          })}
        </svg>
        <ObjectCard objectKey={key} record={record} className="selector-card" style={styleOf(rect)}>
          <b className={isAsDesired ? 'subject-card__verdict' : 'subject-card__verdict subject-card__verdict--wait'}>
            {counted !== count && (
              <span className="subject-card__verdict--wait">{t('selectors.found', { found: counted })} → </span>
            )}
            {isService ? t('selectors.findsPods', { count }) : t('selectors.finds', { found: count, desired })}
          </b>
          <span className="selector-card__labels">
            <span>{t('selectors.selects')}</span>
            {requirementsOf(selectorOf(record) ?? {}).map((one) => (
              <b key={one.text} className="tag subject-pill" title={one.text}>
                {rect.width < WHOLE_KEYS ? one.text.replace(one.key, shortKey(one.key)) : one.text}
              </b>
            ))}
          </span>
        </ObjectCard>
      </div>
    );
  });
}
