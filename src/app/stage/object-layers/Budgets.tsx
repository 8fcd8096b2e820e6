import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { clamp, equal, splitColumns, styleOf } from '../../kit/look/geometry.ts';
import { budgetFacts } from './facts.ts';
import { ObjectCard, PodLink, PodSlots, type LayerProps } from './parts.tsx';

/** Each PodDisruptionBudget as a frame around the pods that must stay, and the evictions that it has refused. */
export function Budgets(props: LayerProps) {
  const { moment, area, objects } = props;
  const { t } = useTexts('objectLayers');
  const rects = splitColumns(area, equal(objects.length), 6);
  const facts = objects.map(([, record]) => budgetFacts(moment, record));
  return (
    <>
      {objects.map(([key, record], index) => {
        const { floor, allowed, slots, ready, state } = facts[index]!;
        return (
          <ObjectCard key={key} objectKey={key} record={record} className="budget-card" style={styleOf(rects[index]!)}>
            <span className="budget-card__pods">
              {floor > 0 && (
                <span className={classNames('budget-card__floor', ready < floor && 'budget-card__floor--broken')}>
                  <PodSlots pods={slots.slice(0, floor)} />
                </span>
              )}
              <PodSlots pods={slots.slice(floor)} />
            </span>
            <span className="budget-card__text">
              {t('budget.floor', { count: floor })}{' '}
              <b className={classNames('subject-card__verdict', state !== 'spare' && 'subject-card__verdict--wait')}>
                {t(`budget.${state}`, { allowed, ready })}
              </b>
            </span>
          </ObjectCard>
        );
      })}
      <Refusals {...props} pods={[...new Set(facts.flatMap(({ refused }) => refused))]} />
    </>
  );
}

/** Half of the label's width, in pixels. */
const REACH = 90;

function Refusals({ pods, reach, layout: { lane } }: LayerProps & { readonly pods: readonly string[] }) {
  const { t } = useTexts('objectLayers');
  const drawn = pods.flatMap((pod) => reach(pod) ?? []);
  if (drawn.length === 0) return null;
  const xs = drawn.map(({ rect, line }) => line?.[0]?.x ?? rect.x);
  const x = clamp((Math.min(...xs) + Math.max(...xs)) / 2, REACH, lane.width - REACH);
  const y = lane.y + lane.height / 2;
  return (
    <div className="subject--refused">
      <svg className="subject-lines" aria-hidden="true">
        {drawn.map((to, index) => (
          <PodLink key={index} from={{ x: clamp(xs[index]!, x - REACH + 24, x + REACH - 24), y }} to={to} />
        ))}
      </svg>
      <b className="tag subject-pill subject-pill--placed" style={{ left: x, top: y }}>
        {t('budget.refused')}
      </b>
    </div>
  );
}
