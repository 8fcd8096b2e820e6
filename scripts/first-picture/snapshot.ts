/** An element of the picture. */
export interface Part {
  /** Identifies the element in snapshots of other sizes. */
  readonly key: string;
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly style: Readonly<Record<string, string>>;
  readonly children: readonly (Part | string)[];
}

/** The classes of what is invisible, and of the requests and their lines, which appear when the clock starts. */
const LEFT_OUT =
  /(^| )(skip|visually-hidden|notices|timeline__names|wire__reach|request-dot|pod-lines|endpoint-line|message-label|time__pace)( |$)/;
/** Attributes that only scripts and assistive technology use. */
const UNSEEN =
  /^(aria-(?!selected)|data-(id|orientation|message|radix|target|testid|wire|endpoint)|(dir|href|id|rel|role|style|tabindex|target|title|type|xmlns)$)/;

/** What every icon has. picture.css sets it once. */
const OF_ALL_ICONS = /^(fill=none|stroke=currentColor|stroke-width=2|stroke-line\w+=round)$/;

function attributesOf(element: Element): Record<string, string> {
  const isIcon = element.classList.contains('lucide');
  const all = element.getAttributeNames().map((name) => [name, element.getAttribute(name)!] as const);
  return {
    ...Object.fromEntries(all.filter((one) => !UNSEEN.test(one[0]) && !(isIcon && OF_ALL_ICONS.test(one.join('='))))),
    ...(element.localName === 'button' && { tabindex: '-1' }),
    // A wider strip has more seconds on its left, not wider ones.
    ...(element.parentElement?.classList.contains('users__strip') && { preserveAspectRatio: 'xMaxYMid' }),
  };
}

function styleOf(element: Element): Record<string, string> {
  const declarations = [...(element.getAttribute('style') ?? '').matchAll(/([\w-]+): ([^;]+)/g)];
  return Object.fromEntries(
    declarations.map(([, name, value]) => [name!, value!] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}

/** Splits a line into horizontal and vertical pieces, because CSS can compute their transforms but not a path. */
function segmentsOf(line: Part): Part[] {
  const points = [...line.attributes['d']!.matchAll(/([-\d.]+) ([-\d.]+)/g)].map(([, x, y]) => [+x!, +y!] as const);
  return points.slice(1).flatMap(([toX, toY], index) => {
    const [x, y] = points[index]!;
    if (x === toX && y === toY) return [];
    const [d, scale] = x === toX ? ['M0 0v1', `scaleY(${toY - y})`] : ['M0 0h1', `scaleX(${toX - x})`];
    const style = { ...line.style, transform: `translate(${x}px, ${y}px) ${scale}` };
    return { ...line, key: `${line.key}/${index}`, attributes: { ...line.attributes, d }, style };
  });
}

/** Copies what is visible of an element. */
export function snapshot(element: Element, key = ''): Part {
  const counts = new Map<string, number>();
  const children: (Part | string)[] = [];
  for (let child = element.firstChild; child; child = child.nextSibling) {
    if (!(child instanceof Element)) {
      children.push((typeof children.at(-1) === 'string' ? (children.pop() as string) : '') + child.textContent);
      continue;
    }
    const classes = child.getAttribute('class') ?? '';
    // The page reads the name of a node that was dragged before it took over.
    const isNodeName = element.classList.contains('node-card__name');
    if (child.localName === 'canvas' || (LEFT_OUT.test(classes) && !isNodeName)) continue;
    const kind = child.getAttribute('data-id') ?? `${child.localName}.${classes.split(' ')[0]}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const part = snapshot(child, `${key}/${kind}${counts.get(kind)}`);
    if (/^M[-\d. ]+( L[-\d. ]+)+$/.test(part.attributes['d'] ?? '')) children.push(...segmentsOf(part));
    else if (part.style['display'] !== 'none') children.push(part);
  }
  return { key, tag: element.localName, attributes: attributesOf(element), style: styleOf(element), children };
}

/** The inline styles of a part and all its descendants, by key. */
export function stylesOf(part: Part, styles = new Map<string, Part['style']>()): ReadonlyMap<string, Part['style']> {
  styles.set(part.key, part.style);
  for (const child of part.children) if (typeof child !== 'string') stylesOf(child, styles);
  return styles;
}
