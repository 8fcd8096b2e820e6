import type { Rect } from '../../drawing/model.ts';
import { LabelPlacer } from './labels.ts';
import type { Layout } from './layout.ts';
import { fails, idOf, type Edge } from './model.ts';
import { describeEdge, nameOfEdge, resultsOf, type GraphPainter } from './words.ts';

const PAINTS = { idle: 'ink-faint', ok: 'ok', partial: 'bad', failing: 'bad' } as const;
/** With more edges than this, those that work lose their labels. */
const MAX_LABELS = 28;
/** The widths at which a label is wrapped, until it finds room. */
const WRAPS = [170, 90, 62, 40];
/** The size of the place where an edge without a label takes the focus. */
const HANDLE = 12;
const MAX_LINES = 3;

export interface EdgeOptions {
  readonly axis: 'x' | 'y';
  readonly area: Rect;
  /** What labels must not cover. */
  readonly obstacles: readonly Rect[];
  readonly fontSize: 12 | 13 | 15;
}

function labelOf(painter: GraphPainter, edge: Edge, placer: LabelPlacer, largest: EdgeOptions['fontSize']) {
  const { sheet, t, graph } = painter;
  const results = resultsOf(painter, edge).map((result) => [result]);
  const marked = results.flatMap(([result]) => [[t('calls.cause'), result!], [`${t('calls.cause')}: ${result}`]]);
  for (const parts of graph.causes.includes(idOf(edge)) ? [...marked, [t('calls.cause')], ...results] : results)
    for (const most of [...WRAPS, Infinity])
      for (const size of new Set([largest, 12] as const)) {
        const font = { size, bold: fails(edge) || size > 12 };
        const lines = [...parts.slice(0, -1), ...sheet.wrap(parts.at(-1)!, most, font)];
        // A response time has a fixed width, so that its label stays in place.
        const width = Math.max(...[...lines, '00 ms'].map((line) => sheet.widthOf(line, font))) + (fails(edge) ? 6 : 2);
        const box = lines.length <= MAX_LINES && placer.place(idOf(edge), width, lines.length * (size + 4) + 2);
        if (box) return { box, lines, font };
      }
  return undefined;
}

/** Draws the lines, and then each edge's label, which explains it and selects its caller. */
export function drawEdges(
  painter: GraphPainter,
  edges: readonly Edge[],
  { paths }: Layout,
  options: EdgeOptions,
): void {
  const { sheet, graph, actions } = painter;
  const { axis, area, obstacles, fontSize } = options;
  const isCause = (edge: Edge): boolean => graph.causes.includes(idOf(edge));
  const weightOf = (edge: Edge): number => Number(isCause(edge)) + Number(fails(edge)) + Number(edge.state !== 'idle');
  const ranked = edges.toSorted((a, b) => weightOf(b) - weightOf(a));
  for (const edge of ranked.toReversed()) {
    const strokeWidth = fails(edge) ? 2.5 : 1.5;
    const style = { stroke: PAINTS[edge.state], strokeWidth, dashed: edge.guessedFrom !== undefined };
    sheet.line(paths.get(idOf(edge))!, { ...style, curve: axis, arrow: true });
  }
  const placer = new LabelPlacer(paths, axis, obstacles, area);
  const labeled = edges.length > MAX_LABELS ? ranked.filter(fails) : ranked;
  const labels = new Map(labeled.map((edge) => [edge, labelOf(painter, edge, placer, fontSize)]));
  for (const edge of edges) {
    const [label, points, { caller }] = [labels.get(edge), paths.get(idOf(edge))!, edge];
    const end = points.at(-2)!;
    const box = label?.box ?? { x: end.x - HANDLE / 2, y: end.y - HANDLE / 2, width: HANDLE, height: HANDLE };
    const press = caller && actions.select ? { onPress: () => actions.select!(caller) } : {};
    sheet.thing({ ...box, name: nameOfEdge(painter, edge), description: describeEdge(painter, edge), ...press }, () => {
      sheet.line(points, { stroke: 'accent-edge', strokeWidth: 12, curve: axis, isHalo: true });
      if (!label) return;
      const look = { ...label.font, x: box.x + box.width / 2, align: 'center' } as const;
      const pitch = look.size + 4;
      sheet.shape('box', box, { fill: isCause(edge) ? 'bad-soft' : 'ground', radius: 6 });
      if (isCause(edge)) sheet.shape('box', { ...box, height: pitch + 1 }, { fill: 'bad', radius: 6 });
      label.lines.forEach((line, at) => {
        const paint = isCause(edge) && at === 0 ? 'card' : PAINTS[edge.state];
        sheet.text(line, { ...look, y: box.y + 1 + at * pitch, paint });
      });
    });
  }
}
