import { useContext } from 'react';
import { nameIn } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { MORE, type Arrow } from '../layout/service-row.ts';
import { TrafficContext } from './backends.ts';

/** An arrow for each call between two Services' cards. The one where requests start to fail is red and has a cross. */
export function CallArrows({ arrows }: { readonly arrows: readonly Arrow[] }) {
  const { t } = useTexts('stage');
  const { calls } = useContext(TrafficContext);
  const drawn = arrows.map((arrow) => ({
    ...arrow,
    fails: calls.some(({ from, to, fails }) => fails && [from, MORE].includes(arrow.from) && to === arrow.to),
  }));
  // A red arrow is over those that share its track.
  return drawn
    .toSorted((a, b) => Number(a.fails) - Number(b.fails))
    .map(({ from, to, points, fails }) => {
      const [before, end] = [points.at(-2)!, points.at(-1)!];
      const isUpward = before.x === end.x;
      const cross = isUpward
        ? { ...before, x: before.x + 14 * Math.sign(points[0]!.x - end.x) }
        : { x: before.x + 0.4 * (end.x - before.x), y: end.y };
      const [caller, callee] = [from, to].map((key) => (key === MORE ? t('service.hidden') : nameIn(key)));
      const text = t(fails ? 'service.callFails' : 'service.called', { from: caller!, to: callee! });
      return (
        <svg
          key={`${from} ${to}`}
          className={classNames('wires call', fails && 'call--fails')}
          width={1}
          height={1}
          role="img"
        >
          <title>{text}</title>
          <path d={pathOf(points)} />
          <path d={pathOf(points)} stroke="transparent" strokeWidth={10} />
          <path
            d="m-6 -4.5l5 4.5l-5 4.5"
            transform={`translate(${end.x} ${end.y}) rotate(${isUpward ? -90 : before.x > end.x ? 180 : 0})`}
          />
          {fails && <path d={`M${cross.x - 3.5} ${cross.y - 4}l7 8m0 -8l-7 8`} />}
        </svg>
      );
    });
}
