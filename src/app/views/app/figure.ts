import type { World } from '../../state/index.ts';
import type { Figure, Level } from '../drawing/model.ts';
import type { AppActions } from './context.ts';
import { drawApp } from './draw.ts';
import type { AppFacts, Row } from './model.ts';
import { widthNeeded, type Detail } from './plan.ts';

/** With more workloads than this, large rows would make a long page even when everything is opened. */
const MAX_LARGE_ROWS = 10;
/** Tiles are worth their room only beside this many rows. */
const ROWS_WITH_TILES = 3;

/** The workloads, most important first, and how many of them are subjects, in trouble or serving users. */
function rank({ namespaces, users }: AppFacts): { readonly ranked: readonly Row[]; readonly needed: number } {
  const all = namespaces.flatMap(({ rows }) => rows);
  const routed = namespaces.flatMap(({ routers }) => routers.flatMap(({ routes }) => routes));
  const isCentral = ({ services, disks }: Row): boolean =>
    disks.length > 0 || services.some(({ key }) => routed.some(({ service }) => service === key));
  const needed = new Set([
    ...all.filter(({ isSubject }) => isSubject),
    ...all.filter(({ health }) => health === 'down'),
    ...all.filter(({ health }) => health !== 'fine'),
    ...all.filter(({ services }) => services.some(({ key }) => users?.paths.flat().includes(key))),
  ]);
  return { ranked: [...new Set([...needed, ...all.filter(isCentral), ...all])], needed: needed.size };
}

/** First the rows get lower, then the healthy workloads become tiles, and then only the most important rows remain. */
export function appFigure(facts: AppFacts, world: World, actions: AppActions): Figure {
  const { ranked, needed } = rank(facts);
  const total = ranked.length;
  const canFocus = needed < total && ranked.some(({ health }) => health !== 'fine');
  const levels = [false, true].flatMap((isNarrow): Level[] => {
    const minWidth = isNarrow ? 0 : widthNeeded(facts);
    const level = (density: Detail['density'], rest: Detail['rest'], least: number, most = total): Level => ({
      minWidth,
      counts: { least, most },
      draw: (room, count) =>
        drawApp(facts, world, room, actions, { isNarrow, density, rest, shown: new Set(ranked.slice(0, count)) }),
    });
    return [
      ...(total <= MAX_LARGE_ROWS ? [level('large', 'tiles', total)] : []),
      level('normal', 'tiles', total),
      ...(canFocus ? [level('large', 'tiles', needed, needed), level('normal', 'tiles', needed, needed)] : []),
      level('dense', 'tiles', Math.max(needed, ROWS_WITH_TILES)),
      level('dense', 'objects', Math.max(needed, 1)),
      level('dense', 'nothing', 1),
    ];
  });
  return { subject: ranked[0]?.isSubject ? ranked[0].key : '', levels };
}
