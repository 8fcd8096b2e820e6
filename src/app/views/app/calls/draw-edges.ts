import { groupBy } from '../../../../protocol/collections.ts';
import type { Paint, Point, Rect } from '../../drawing/model.ts';
import type { LabelPlacer } from './labels.ts';
import { fails, idOf, touches, type Edge } from './model.ts';
import { describeEdge, nameOfEdge, resultsOf, type GraphPainter } from './words.ts';

/** A call that takes at least this long always has its response time on it. */
const SLOW_US = 100_000;
/** The widths at which a label is wrapped, until it finds room. */
const WRAPS = [170, 90, 62, 40];
/** The size of the place where an edge without a label takes the focus. */
const HANDLE = 12;
const MAX_LINES = 3;

export interface EdgeOptions {
  readonly paths: ReadonlyMap<string, readonly Point[]>;
  readonly placer: LabelPlacer;
  readonly fontSize: 12 | 13 | 15;
  readonly hasDashes: boolean;
}

function paintOf({ focus, traced }: GraphPainter, edge: Edge): Paint {
  if (fails(edge)) return 'bad';
  if (traced.includes(edge)) return 'accent';
  return edge.state === 'idle' || focus.highlighted ? 'edge-strong' : 'done-fill';
}

function labelOf(painter: GraphPainter, edge: Edge, { paths, placer, fontSize }: EdgeOptions) {
  const { sheet, t, graph, shared, focus } = painter;
  // The lines to a hub share their end.
  const path = paths.get(idOf(edge))!;
  const points = shared.hubs.includes(edge.to) && edge.from !== focus.selected ? path.toReversed() : path;
  const results = resultsOf(painter, edge).map((result) => [result]);
  const marked = results.flatMap(([result]) => [[t('calls.cause'), result!], [`${t('calls.cause')}: ${result}`]]);
  for (const parts of graph.causes.includes(idOf(edge)) ? [...marked, [t('calls.cause')], ...results] : results)
    for (const most of [...WRAPS, Infinity])
      for (const size of new Set([fontSize, 12] as const)) {
        const font = { size, bold: fails(edge) || size > 12 };
        const lines = [...parts.slice(0, -1), ...sheet.wrap(parts.at(-1)!, most, font)];
        // A response time has a fixed width, so that its label stays in place.
        const width = Math.max(...[...lines, '00 ms'].map((line) => sheet.widthOf(line, font))) + (fails(edge) ? 6 : 2);
        const height = lines.length * (size + 4) + 2;
        const box = lines.length <= MAX_LINES && placer.onLine(points, { width, height });
        if (box) return { box, lines, font };
      }
  return undefined;
}

/** Draws the lines, and then each edge's label or handle, which explains it and selects its caller. */
export function drawEdges(painter: GraphPainter, edges: readonly Edge[], options: EdgeOptions): void {
  const { sheet, graph, actions, focus, traced, shared } = painter;
  const isCause = (edge: Edge): boolean => graph.causes.includes(idOf(edge));
  const isStressed = (edge: Edge): boolean => fails(edge) || traced.includes(edge);
  const weightOf = (edge: Edge): number =>
    [isCause(edge), fails(edge), isStressed(edge), edge.state !== 'idle'].filter(Boolean).length;
  const ranked = edges.toSorted((a, b) => weightOf(b) - weightOf(a));
  for (const bundle of groupBy(ranked.toReversed(), (edge) => `${weightOf(edge)} ${edge.from}`).values()) {
    // One caller's lines cut a gap into those that they cross, so that a crossing doesn't look like a branch.
    for (const edge of bundle.filter((one) => shared.main.includes(one)))
      sheet.line(options.paths.get(idOf(edge))!, { stroke: 'ground', strokeWidth: 5, isRounded: true });
    for (const edge of bundle) {
      const look = { stroke: paintOf(painter, edge), strokeWidth: isStressed(edge) ? 2 : 1.25 };
      const dashed = options.hasDashes && edge.guessedFrom !== undefined;
      sheet.line(options.paths.get(idOf(edge))!, { ...look, dashed, isRounded: true, arrow: true });
    }
  }
  // Of the calls that fail at one callee in the same way, one says how.
  const isRepeated = (edge: Edge): boolean =>
    !isCause(edge) && edge !== ranked.find((one) => fails(one) && one.to === edge.to && one.outcome === edge.outcome);
  const matters = (edge: Edge): boolean => (fails(edge) ? !isRepeated(edge) : (edge.tookUs ?? 0) >= SLOW_US);
  const labeled = ranked.filter(
    (edge) => matters(edge) || (touches(edge, focus.selected) && focus.selected === focus.highlighted),
  );
  const labels = new Map(labeled.map((edge) => [edge, labelOf(painter, edge, options)]));
  for (const edge of edges) {
    const [label, points, { caller }] = [labels.get(edge), options.paths.get(idOf(edge))!, edge];
    const box = label?.box ?? handleOf(points);
    const press = caller && actions.select ? { onPress: () => actions.select!(caller) } : {};
    sheet.thing({ ...box, name: nameOfEdge(painter, edge), description: describeEdge(painter, edge), ...press }, () => {
      sheet.line(points, { stroke: 'accent-edge', strokeWidth: 9, isRounded: true, isHalo: true });
      if (!label) return;
      const look = { ...label.font, x: box.x + box.width / 2, align: 'center' } as const;
      const pitch = look.size + 4;
      sheet.shape('box', box, { fill: isCause(edge) ? 'bad-soft' : 'ground', radius: 6 });
      if (isCause(edge)) sheet.shape('box', { ...box, height: pitch + 1 }, { fill: 'bad', radius: 6 });
      label.lines.forEach((line, at) => {
        const paint = isCause(edge) && at === 0 ? 'card' : fails(edge) ? 'bad' : matters(edge) ? 'wait' : 'accent';
        sheet.text(line, { ...look, y: box.y + 1 + at * pitch, paint });
      });
    });
  }
}

/** The box around a line's arrowhead. */
function handleOf(points: readonly Point[]): Rect {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const corner = (axis: 'x' | 'y'): number => tip[axis] - ((1 + Math.sign(tip[axis] - before[axis])) * HANDLE) / 2;
  return { x: corner('x'), y: corner('y'), width: HANDLE, height: HANDLE };
}
